using System.Net;
using System.Net.Http.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A cluster has grown from one replica to three. Its first seed, whose settings still say one, loses its disk.</summary>
[FullTier]
public sealed class GrownClusterSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout) with { Replicas = 1 })
{
    private const string Warning = "could bootstrap a second cluster";
    private readonly HttpClient _http = new() { Timeout = RealCluster.Deadline };

    private NodeProcess N1 => Home.Node("n1");

    private Uri Register => new(N1.Spec.Http, "v1/registers/kept");

    public override async ValueTask InitializeAsync()
    {
        await StartAsync(Home.Nodes);
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync("written"));
        Assert.False(await SaysAsync(N1, Warning));
        await ChangeReplicasAsync(new { Add = (string[])["n2", "n3"] }, size: 3);
        Assert.True(await SaysAsync(N1, Warning));
        Assert.False(await SaysAsync(Home.Node("n2"), Warning));
    }

    public override ValueTask DisposeAsync()
    {
        _http.Dispose();
        return base.DisposeAsync();
    }

    [SimulatedFact]
    public async Task With_join_only_a_wiped_seed_accepts_no_write_until_it_has_found_its_cluster()
    {
        await StopAllAndWipeAsync();
        N1.Start(Home.Spec with { Settings = [.. Home.Spec.Settings, "actordist.node.join-only=on"] }, [N1.Spec]);
        await Eventually.HoldsAsync(() => SaysAsync(N1, "has not found its cluster"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await PutAsync("lost"));

        await StartAsync(Cluster.Others(N1));

        await ClusterControl.WaitUntilUpAsync(Home.Nodes, new Progress<string>(), Cancellation);
        Assert.Equal("written", await _http.GetStringAsync(Register, Cancellation));
        Assert.False(await SaysAsync(N1, Warning));
    }

    [SimulatedFact]
    public Task Without_join_only_a_wiped_seeds_new_cluster_turns_unready_once_it_meets_the_old() => ReportsSecondClusterAsync([N1.Spec]);

    [SimulatedFact]
    public async Task A_first_seed_that_is_no_longer_a_replica_learns_of_the_first_cluster_from_its_seeds()
    {
        await ChangeReplicasAsync(new { Remove = (string[])["n1"] }, size: 2);
        await ReportsSecondClusterAsync(Home.Spec.Seeds());
    }

    private async Task ReportsSecondClusterAsync(IEnumerable<NodeSpec> seeds)
    {
        await StopAllAndWipeAsync();
        N1.Start(Home.Spec, seeds);
        await ClusterControl.WaitUntilUpAsync([N1], new Progress<string>(), Cancellation);

        await StartAsync(Cluster.Others(N1));

        await Eventually.HoldsAsync(() => SaysAsync(N1, "Two clusters are running"));
        Assert.False(await N1.Client.IsReadyAsync(Cancellation));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await PutAsync("lost"));
        Assert.All(await Task.WhenAll(Cluster.Others(N1).Select(node => node.Client.IsReadyAsync(Cancellation))), Assert.True);
    }

    private static async Task<bool> SaysAsync(NodeProcess node, string text) =>
        (await node.Client.ReasonsAsync(Cancellation)).Any(reason => reason.Contains(text, StringComparison.Ordinal));

    private async Task ChangeReplicasAsync(object change, int size)
    {
        using var answer = await _http.PostAsJsonAsync(new Uri(N1.Spec.Http, "v1/replicas"), change, Cancellation);
        answer.EnsureSuccessStatusCode();
        foreach (var node in Cluster.Others(N1))
            await Eventually.HoldsAsync(async () => await node.Client.ReplicasAsync(Cancellation) is { Joint: false } view && view.Replicas.Count == size);
    }

    private async Task StopAllAndWipeAsync()
    {
        await Task.WhenAll(Home.Nodes.Select(node => node.KillAsync(Cancellation)));
        N1.WipeDisk();
    }

    private Task StartAsync(IReadOnlyList<NodeProcess> nodes)
    {
        foreach (var node in nodes)
            node.Start(Home.Spec, Home.Spec.Seeds());
        return ClusterControl.WaitUntilUpAsync(nodes, new Progress<string>(), Cancellation);
    }

    private async Task<HttpStatusCode> PutAsync(string value)
    {
        using var answer = await _http.PutAsync(Register, new StringContent(value), Cancellation);
        return answer.StatusCode;
    }
}
