using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

[FullTier]
public sealed class HungDiskSpec() : ClusterTest(ClusterSpec.Of(3, "production", freePorts: true, []))
{
    private static readonly TimeSpan Stall = TimeSpan.FromSeconds(45);

    private NodeProcess Witness => Home.Node("n2");

    [SimulatedFact]
    public async Task The_shards_of_a_node_with_a_hung_disk_move_and_the_node_returns_with_its_disk()
    {
        var hung = Home.Node("n1");
        var before = await Cluster.ShardHomesWithAsync(Cluster.Nodes, Cancellation);
        DelaySyncs([hung], Stall);
        Assert.True(await WriteAsync());

        await Eventually.HoldsAsync(
            async () =>
            {
                var homes = await Cluster.ShardHomesAsync(Witness, Cancellation);
                return homes.Count >= before.Count && !homes.Values.Contains(hung.Name, StringComparer.Ordinal);
            },
            "every shard runs on a node with a working disk",
            TimeSpan.FromSeconds(30));

        DelaySyncs([hung], TimeSpan.Zero);
        await Cluster.MembersBecomeAsync(Cluster.Nodes, [Witness], Cancellation);
        await Cluster.ReadyAsync(Cancellation);
    }

    [SimulatedFact]
    public async Task A_stall_of_all_disks_stops_no_node()
    {
        var before = await ProcessesAsync();
        var began = Cluster.Clock.Elapsed;
        DelaySyncs(Cluster.Nodes, Stall);
        Assert.False(await WriteAsync());

        DelaySyncs(Cluster.Nodes, TimeSpan.Zero);
        await Eventually.HoldsAsync(WriteAsync);
        await Cluster.ReadyAsync(Cancellation);

        Assert.True(Cluster.Clock.Elapsed - began >= Stall);
        Assert.Equal(before, await ProcessesAsync());
    }

    private static void DelaySyncs(IEnumerable<NodeProcess> nodes, TimeSpan delay)
    {
        foreach (var node in nodes)
            ProcessTable.Current.DelaySyncs(node.Identity!.Value, delay);
    }

    private async Task<List<string>> ProcessesAsync() =>
        [.. (await Witness.Client.MembersAsync(Cancellation)).Members.Select(member => $"{member.Name} {member.NodeUid}")];

    private async Task<bool> WriteAsync()
    {
        var register = new Uri(Witness.Spec.Http, "v1/registers/color");
        return (await NodeHttp.SendAsync(HttpMethod.Put, register, NodeHttp.Json("red"), TimeSpan.FromSeconds(20), Cancellation)).IsDone;
    }
}
