using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.DistributedData;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>A node beside Akka's unchanged replicator, which earlier versions run.</summary>
[FullTier]
public sealed class OlderPeerSpec
{
    [Fact]
    public async Task An_old_and_a_new_node_read_and_acknowledge_each_others_updates()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var data = new TemporaryDirectory();
        await using var node = await CrdtNode.StartAsync("n1", data["n1"], gossip: "300ms", cancel);
        await node.JoinAsync(seed: null, cancel);
        using var older = ActorSystem.Create("crdts", """
            akka { loglevel = OFF, actor.provider = cluster, remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 } }
            """);
        var (cluster, replicator) = (Akka.Cluster.Cluster.Get(older), DistributedData.Get(older).Replicator);
        await cluster.JoinAsync(node.Address, cancel);
        await Eventually.HoldsAsync(async () => node.Members == 2 && (await replicator.Ask<ReplicaCount>(Dsl.GetReplicaCount, cancel)).N == 2);
        var (name, key) = (new CrdtName(CrdtTypes.Named("pncounter-map"), "m"), new PNCounterDictionaryKey<string>("crdt/pncounter-map/m"));

        await UpdateOlderAsync(map => map.Increment(cluster, "a", 10).Increment(cluster, "b"));
        var outcome = await node.Crdts.ChangeAsync(name, new CrdtChange("inc") { Path = "a" }, CrdtLevel.All, cancel);
        Assert.Equal(OutcomeKind.Done, outcome.Kind);
        await UpdateOlderAsync(map => map.Remove(cluster, "b").Increment(cluster, "a", 100));

        Assert.Equal("""{"a":111}""", (await node.Crdts.GetAsync(name, CrdtLevel.Local, cancel)).Value!.ToJsonString());
        Assert.Equal(111, (await replicator.Ask<GetSuccess>(Dsl.Get(key, ReadLocal.Instance), cancel)).Get(key)["a"]);

        async Task UpdateOlderAsync(Func<PNCounterDictionary<string>, PNCounterDictionary<string>> change) => Assert.IsType<UpdateSuccess>(
            await replicator.Ask<object>(Dsl.Update(key, PNCounterDictionary<string>.Empty, new WriteAll(Eventually.Patience), change), cancel));
    }
}
