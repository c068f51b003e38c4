using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>n1 to n3 are the seeds and the replicas. n4 and n5 are new members, enough for a second cluster with an empty n1.</summary>
[FullTier]
public sealed class BootstrapSpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrashOrTimeout) with { Replicas = 3 })
{
    /// <summary>In virtual time, and longer than any wait before a bootstrap.</summary>
    private static readonly TimeSpan LongEnough = TimeSpan.FromSeconds(25);

    public override ValueTask InitializeAsync() => ValueTask.CompletedTask;

    [SimulatedFact]
    public async Task With_a_used_permit_empty_nodes_wait_for_the_cluster()
    {
        Home.Save(Home.Spec with { UsesPermit = true });
        await LoseFirstDiskAsync();
        Start("n1", "n4", "n5");
        await Task.Delay(LongEnough, Cancellation);
        Assert.Equal(503, (await SendAsync("n1", "PUT", "new")).Status);

        Start("n2", "n3");

        await OneClusterAsync();
    }

    [SimulatedFact]
    public async Task Without_a_permit_one_old_node_prevents_the_bootstrap()
    {
        await LoseFirstDiskAsync();
        Start("n1", "n4", "n5");
        await Task.Delay(TimeSpan.FromSeconds(7), Cancellation);
        Start("n2");
        await Task.Delay(LongEnough, Cancellation);
        Assert.Equal(503, (await SendAsync("n1", "PUT", "new")).Status);

        Start("n3");

        await OneClusterAsync();
    }

    [SimulatedFact]
    public async Task Nodes_that_bootstrapped_without_their_seeds_reject_writes_once_they_find_them()
    {
        await LoseFirstDiskAsync();
        await UpAsync(Start("n1", "n4", "n5"));
        Assert.Equal(204, (await SendAsync("n1", "PUT", "new")).Status);

        await UpAsync(Start("n2", "n3"));

        foreach (var name in (string[])["n1", "n4", "n5"])
        {
            await Eventually.HoldsAsync(async () => !await Home.Node(name).Client.IsReadyAsync(Cancellation));
            using var http = new KeyedDoor([Home.Node(name)]);
            using var pbm = await PbmSocket.ConnectAsync(Home.Node(name).Spec.PbmPort, Cancellation);
            var command = await pbm.RunAsync("crdt inc -k likes -t gcounter".Split(' '), isStreaming: false, Cancellation);
            Assert.Contains("second cluster", command.Text, StringComparison.Ordinal);
            Assert.Equal(503, (await http.SendAsync("PUT", "v1/quorum/carts/ada", "book")).Status);
            Assert.Equal(503, (await SendAsync(name, "PUT", "lost")).Status);
            Assert.Equal("new", (await SendAsync(name, "GET")).Body);
        }

        Assert.Equal(204, (await SendAsync("n2", "PUT", "kept")).Status);
        Assert.Equal(204, (await SendAsync("n3", "PUT", "kept")).Status);
    }

    [SimulatedFact]
    public async Task Nodes_that_each_list_themselves_first_form_one_cluster()
    {
        NodeProcess[] nodes = [.. Home.Nodes.Take(3)];
        foreach (var node in nodes)
            node.Start(Home.Spec, Home.Spec.Seeds().OrderBy(seed => seed.Port != node.Spec.Port));
        await UpAsync(nodes);

        await SendAsync("n1", "PUT", "shared");

        Assert.Equal("shared", (await SendAsync("n3", "GET")).Body);
    }

    private static Task UpAsync(IReadOnlyList<NodeProcess> nodes) => ClusterControl.WaitUntilUpAsync(nodes, new Progress<string>(), Cancellation);

    private async Task LoseFirstDiskAsync()
    {
        var replicas = Start("n1", "n2", "n3");
        await UpAsync(replicas);
        Assert.Equal(204, (await SendAsync("n1", "PUT", "old")).Status);
        await Task.WhenAll(replicas.Select(node => node.KillAsync(Cancellation)));
        replicas[0].WipeDisk();
    }

    private async Task OneClusterAsync()
    {
        await UpAsync(Home.Nodes);
        foreach (var node in Home.Nodes)
            Assert.Equal("old", (await SendAsync(node.Name, "GET")).Body);
    }

    private NodeProcess[] Start(params string[] names)
    {
        foreach (var name in names)
            Home.Node(name).Start(Home.Spec, Home.Spec.Seeds());
        return [.. names.Select(Home.Node)];
    }

    private async Task<KeyedDoor.Answer> SendAsync(string node, string method, string? value = null)
    {
        using var http = new KeyedDoor([Home.Node(node)]);
        return await http.SendAsync(method, "v1/registers/kept", value);
    }
}
