using System.Text;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Xunit;

namespace ActorDist.Cluster.Tests.Quorum;

/// <summary>A change of the replica set loses no objects, because it completes only after the new replicas have them all.</summary>
[FullTier]
public sealed class QuorumReplicaChangeSpec
{
    private const int Objects = 200;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Replacing_every_machine_one_after_another_loses_nothing()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(3, QuorumNodes.Settings, Cancel);
        foreach (var name in (string[])["n4", "n5", "n6"])
            await StartAsync(nodes, name);
        await PutAllAsync(nodes["n1"]);

        foreach (var (old, next) in ((string, string)[])[("n1", "n4"), ("n2", "n5"), ("n3", "n6")])
        {
            // The node stops before it is replaced. The test waits only for the reply to the change, not for any repair.
            await nodes.StopAsync(old);
            var view = await nodes["n6"].Replicas.ChangeAsync(new ReplicaChange([next], [old]), progress: null, Cancel);
            Assert.Equal(old, Assert.Single(view.PassedOver));
            await FindAllAsync(nodes);
        }
    }

    [Fact]
    public async Task Every_object_stays_readable_while_replicas_are_removed()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(5, QuorumNodes.Settings, Cancel);
        await PutAllAsync(nodes["n2"]);
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var reader = ReadOnAsync(nodes["n5"], reading.Token);
        await nodes["n4"].Replicas.ChangeAsync(new ReplicaChange([], ["n1", "n2"]), progress: null, Cancel);
        await FindAllAsync(nodes);
        await reading.CancelAsync();
        Assert.True(await reader > 0, "nothing was read while the replicas changed");

        // If there are fewer replicas than the default n, each replica has a copy.
        await nodes["n4"].Replicas.ChangeAsync(new ReplicaChange([], ["n3"]), progress: null, Cancel);
        await FindAllAsync(nodes);
    }

    private static async Task StartAsync(RegisterNodes nodes, string name)
    {
        await nodes.StartAsync(name, Cancel);
        await Eventually.HoldsAsync(
            () => nodes[name].QuorumReplicas.WaitingFor is null && nodes.Running.All(node => node.Knows(name)));
    }

    private static async Task PutAllAsync(RegisterNode node)
    {
        for (var i = 0; i < Objects; i++)
            Assert.Equal(OutcomeKind.Done, (await node.Quorum.PutAsync(Key(i), Encoding.UTF8.GetBytes($"v{i}"))).Kind);
    }

    private static async Task FindAllAsync(RegisterNodes nodes)
    {
        foreach (var node in nodes.Running)
        {
            for (var i = 0; i < Objects; i++)
                await FindAsync(node, i);
        }
    }

    private static async Task<int> ReadOnAsync(RegisterNode node, CancellationToken stop)
    {
        var read = 0;
        for (; !stop.IsCancellationRequested; read++)
            await FindAsync(node, read % Objects);
        return read;
    }

    private static async Task FindAsync(RegisterNode node, int i)
    {
        var outcome = await node.Quorum.GetAsync(Key(i));
        Assert.True(
            outcome.Kind == OutcomeKind.Done && outcome.Siblings is [var only] && only.Content.Value.Span.SequenceEqual(Encoding.UTF8.GetBytes($"v{i}")),
            $"{node.Name} reads {Key(i)}: {outcome.Kind}, {outcome.Siblings.Count} values, {outcome.Reason} {string.Join(", ", outcome.Answers)}");
    }

    private static QuorumKey Key(int i) => new("cart", $"{i}");
}
