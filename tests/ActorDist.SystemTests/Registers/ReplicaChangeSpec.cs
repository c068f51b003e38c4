using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>
/// A replica change completes only after every store has copied the old replicas' data, so the next machine can be removed at once.
/// </summary>
[FullTier]
public sealed class ReplicaChangeSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const int Objects = 100;

    [Fact]
    public async Task Should_lose_nothing_when_three_machines_are_replaced_one_after_another()
    {
        var bucket = await PutAllAsync(Cluster.Nodes[0]);
        var counters = new[] { new CountedObject("pncounter"), new CountedObject("op-counter") };
        foreach (var node in Cluster.Nodes.TakeLast(3))
        {
            var counting = Task.WhenAll(counters.Select(counter => counter.CountUntilKilledAsync([node], Cancellation)));
            var before = counters.Select(counter => counter.Acknowledged).ToArray();
            await Eventually.HoldsAsync(
                () => counters.Zip(before).All(pair => pair.First.Acknowledged > pair.Second + 10), () => "counts are acknowledged");
            await node.KillAsync(Cancellation);
            await counting;
            node.WipeDisk();
            await Cluster.RestoreAsync(Cancellation);
            await Cluster.TakeInAsync(node, Cancellation);
        }

        await FindAllAsync(Cluster.Nodes, bucket);
        foreach (var counter in counters)
            await counter.IsWholeAsync(Cluster.Nodes, Cancellation);
    }

    [Fact]
    public async Task Should_bring_a_replicas_unreplicated_data_to_the_others_before_it_is_removed()
    {
        var leaving = Cluster.Nodes[^1];
        var others = Cluster.Others(leaving);
        var bucket = await PutAllAsync(leaving, new() { W = 1 });
        var name = $"local-{Guid.NewGuid():N}";
        foreach (var type in (string[])["pncounter", "op-counter"])
        {
            Assert.Equal(
                OperationOutcome.Ok,
                await leaving.Client.ChangeCrdtAsync(type, $"{type}-{name}", new CrdtAct("inc"), Reach.Local, Cancellation));
        }

        await others[0].Client.ChangeReplicasAsync([], [leaving.Name], Cancellation);
        await leaving.KillAsync(Cancellation);
        await FindAllAsync(others, bucket);
        foreach (var node in others)
        {
            foreach (var type in (string[])["pncounter", "op-counter"])
                Assert.Equal(1, await node.Client.CountAsync(type, $"{type}-{name}", Reach.Local, Cancellation));
        }

        await Cluster.RestoreAsync(Cancellation);
        await others[0].Client.ChangeReplicasAsync([leaving.Name], [], Cancellation);
    }

    private static async Task<string> PutAllAsync(NodeProcess node, QuorumSettings? settings = null)
    {
        var (bucket, client) = ($"moved-{Guid.NewGuid():N}", node.Client);
        for (var i = 0; i < Objects; i++)
        {
            var write = await client.QuorumPutAsync($"{bucket}/{i}", $"v{i}", settings ?? new(), context: null, Cancellation);
            Assert.True(write.IsDone, write.Error);
        }

        return bucket;
    }

    private static async Task FindAllAsync(IEnumerable<NodeProcess> nodes, string bucket)
    {
        foreach (var node in nodes)
        {
            var client = node.Client;
            for (var i = 0; i < Objects; i++)
            {
                // On a busy machine, a delayed put can be stored twice, as two siblings.
                var read = await client.QuorumGetAsync($"{bucket}/{i}", new(), Cancellation);
                Assert.Equal([$"v{i}"], read.Values.Distinct(StringComparer.Ordinal));
            }
        }
    }
}
