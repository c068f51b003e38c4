using System.Net.Http.Json;
using System.Text.Json;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>
/// A node whose disk belongs to a cluster never bootstraps another one, whatever its seeds are. The only seed of all three nodes is n1,
/// which bootstrapped the cluster.
/// </summary>
[FullTier]
public sealed class RejoiningSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout))
{
    private readonly HttpClient _http = new() { Timeout = RealCluster.Deadline };

    private NodeProcess N1 => Home.Node("n1");

    public override async ValueTask InitializeAsync()
    {
        Start([.. Home.Nodes]);
        await UpAsync();
        await Cluster.ReadyAsync(Cancellation);
        await WriteAsync("written");
    }

    public override ValueTask DisposeAsync()
    {
        _http.Dispose();
        return base.DisposeAsync();
    }

    [SimulatedFact]
    public async Task Should_come_back_to_its_cluster_after_a_kill_a_partition_and_a_full_restart()
    {
        await N1.KillAsync(Cancellation);
        Start(N1);
        await UpAsync();

        // Once partitioned, n1 loses its membership. It must then wait, because the others may have continued without it.
        var links = new FaultSwitchLinks(() => Home.Nodes);
        await links.BreakAsync(new LinkFault.Partition(["n1"], ["n2", "n3"]), Cancellation);
        var reasons = "";
        await Eventually.HoldsAsync(
            async () => (reasons = await ReasonsAsync(N1)).Contains("Waiting for a majority of its replicas n1, n2, n3 (present: n1)", StringComparison.Ordinal),
            () => $"n1 says what it waits for; it says: {reasons}");
        await links.HealAsync(Cancellation);
        await UpAsync();

        // The seed n1 starts last. The other two are a majority without it.
        await Task.WhenAll(Home.Nodes.Select(node => node.KillAsync(Cancellation)));
        Start(Home.Node("n3"), Home.Node("n2"));
        await ClusterControl.WaitUntilUpAsync([Home.Node("n3"), Home.Node("n2")], new Progress<string>(), Cancellation);
        Start(N1);
        await UpAsync();
        Assert.Equal("written", await _http.GetStringAsync(new Uri(N1.Spec.Http, "v1/registers/kept"), Cancellation));
    }

    [SimulatedFact]
    public async Task Should_leave_a_cluster_that_it_bootstrapped_alone_on_an_empty_disk()
    {
        await N1.KillAsync(Cancellation);
        N1.WipeDisk();
        // n1 is its own only seed, so it cannot know that a cluster exists.
        Start(N1);
        await UpAsync();
    }

    [SimulatedFact]
    public async Task Should_join_its_seeds_if_it_started_first_with_an_empty_disk_and_is_not_a_replica()
    {
        using var removed = await _http.PostAsJsonAsync(
            new Uri(Home.Node("n2").Spec.Http, "v1/replicas"), new { Remove = (string[])["n1"] }, Cancellation);
        removed.EnsureSuccessStatusCode();
        await Task.WhenAll(Home.Nodes.Select(node => node.KillAsync(Cancellation)));
        N1.WipeDisk();
        N1.Start(Home.Spec, Home.Spec.Nodes);
        await Eventually.HoldsAsync(async () => (await N1.Client.MembersAsync(Cancellation)).Member("n1") is { IsUp: true });

        Start(Home.Node("n2"), Home.Node("n3"));

        await UpAsync();
    }

    private void Start(params NodeProcess[] nodes)
    {
        foreach (var node in nodes)
            node.Start(Home.Spec, [N1.Spec]);
    }

    private Task UpAsync() => ClusterControl.WaitUntilUpAsync(Home.Nodes, new Progress<string>(), Cancellation);

    private async Task WriteAsync(string value)
    {
        using var answer = await _http.PutAsync(new Uri(N1.Spec.Http, "v1/registers/kept"), new StringContent(value), Cancellation);
        answer.EnsureSuccessStatusCode();
    }

    private async Task<string> ReasonsAsync(NodeProcess node)
    {
        using var answer = await _http.GetAsync(new Uri(node.Spec.Http, "ready"), Cancellation);
        return JsonDocument.Parse(await answer.Content.ReadAsStringAsync(Cancellation)).RootElement.GetProperty("reasons").ToString();
    }
}
