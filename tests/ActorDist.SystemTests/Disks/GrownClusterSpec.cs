using System.Net;
using System.Net.Http.Json;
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
        using var added = await _http.PostAsJsonAsync(new Uri(N1.Spec.Http, "v1/replicas"), new { Add = (string[])["n2", "n3"] }, Cancellation);
        added.EnsureSuccessStatusCode();
        Assert.True(await SaysAsync(N1, Warning));
        foreach (var node in Cluster.Others(N1))
        {
            await Eventually.HoldsAsync(async () => await node.Client.ReplicasAsync(Cancellation) is { Joint: false, Replicas.Count: 3 });
            Assert.False(await SaysAsync(node, Warning));
        }

        await Task.WhenAll(Home.Nodes.Select(node => node.KillAsync(Cancellation)));
        N1.WipeDisk();
    }

    public override ValueTask DisposeAsync()
    {
        _http.Dispose();
        return base.DisposeAsync();
    }

    [SimulatedFact]
    public async Task With_join_only_it_accepts_no_write_until_it_has_found_its_cluster()
    {
        N1.Start(Home.Spec with { Settings = [.. Home.Spec.Settings, "actordist.node.join-only=on"] }, [N1.Spec]);
        await Eventually.HoldsAsync(() => SaysAsync(N1, "turn off actordist.node.join-only"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await PutAsync("lost"));

        await StartAsync(Cluster.Others(N1));

        await ClusterControl.WaitUntilUpAsync(Home.Nodes, new Progress<string>(), Cancellation);
        Assert.Equal("written", await _http.GetStringAsync(Register, Cancellation));
        Assert.False(await SaysAsync(N1, Warning));
    }

    [SimulatedFact]
    public async Task Without_it_the_second_cluster_is_not_ready_once_the_first_is_back()
    {
        await StartAsync([N1]);

        await StartAsync(Cluster.Others(N1));

        await Eventually.HoldsAsync(() => SaysAsync(N1, "Two clusters are running"));
        Assert.False(await N1.Client.IsReadyAsync(Cancellation));
        Assert.All(await Task.WhenAll(Cluster.Others(N1).Select(node => node.Client.IsReadyAsync(Cancellation))), Assert.True);
    }

    private static async Task<bool> SaysAsync(NodeProcess node, string text) =>
        (await node.Client.ReasonsAsync(Cancellation)).Any(reason => reason.Contains(text, StringComparison.Ordinal));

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
