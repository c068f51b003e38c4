using System.Threading.Channels;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Xunit;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;

namespace ActorDist.Cluster.Tests.Crdts;

public sealed class OperationLimitSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_full_node_rejects_new_objects_until_one_is_deleted_but_still_replicates()
    {
        using var folder = new TemporaryDirectory();
        using var directory = DataDirectory.Open(folder.Path, "n1");
        using var storage = NodeStorage.Open(directory.StoragePath, new NodeStorageOptions(), _ => { });
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var (node, system) = (nodes["n1"], nodes["n1"].Part<ActorSystem>());
        var actor = system.ActorOf(OperationActor.Props(new OperationActor.Parts(
            node.Replicas.View.Configuration.Members[0].Id, storage, node.Part<ReplicaEngine>(), node.Part<NodeDirectory>(),
            new CrdtCatalogue(system), node.Part<NodeEventLog>(), CrdtSettings.Default, TimeProvider.System)));

        await Task.WhenAll(Enumerable.Range(0, 1024).Select(i => AskAsync<CrdtOutcome>(new Create(Name($"c{i}")))));
        await Assert.ThrowsAsync<CrdtRefusedException>(() => AskAsync<CrdtOutcome>(new Create(Name("more"))));
        Assert.Equal(OutcomeKind.Done, (await AskAsync<CrdtOutcome>(new Delete(Name("c0"), CrdtLevel.Local))).Kind);
        await AskAsync<CrdtOutcome>(new Create(Name("more")));

        // A watch does not get around the limit, because it creates nothing.
        actor.Tell(new Follow(Name("watched"), Channel.CreateUnbounded<CrdtView>().Writer));
        var missing = await Assert.ThrowsAsync<CrdtRefusedException>(() => AskAsync<Shown>(new Show(Name("watched"))));
        Assert.Equal(CrdtRefusal.NotFound, missing.Reason);

        actor.Tell(new OperationFrame(new ReplicaId(0, 2), [new("op-counter", "theirs", new BroadcastMessage.Have(1, default))]));
        Assert.Equal("0", (await AskAsync<Shown>(new Show(Name("theirs")))).Value.ToJsonString());

        Task<T> AskAsync<T>(object message) => actor.Ask<T>(message, Eventually.Patience, Cancel);
    }

    [Fact]
    [FullTier]
    public async Task Deleted_crdts_do_not_count_toward_the_limit_and_every_deletion_reaches_a_returning_replica()
    {
        const int Deleted = 5000;
        using var folder = new TemporaryDirectory();
        using var first = NodeStorage.Open(folder["n1"], new NodeStorageOptions(), _ => { });
        using var second = NodeStorage.Open(folder["n2"], new NodeStorageOptions(), _ => { });
        await using var nodes = await RegisterNodes.StartAsync(2, Cancel);
        var actor = Start(nodes["n1"], first);
        foreach (var batch in Enumerable.Range(0, Deleted).Chunk(500))
            await Task.WhenAll(batch.Select(i => AskAsync<CrdtOutcome>(actor, new Delete(Name($"c{i}"), CrdtLevel.Local))));
        Assert.Equal(OutcomeKind.Done, (await AskAsync<CrdtOutcome>(actor, new Create(Name("more")))).Kind);
        var question = new OperationFrame(DiskOf(nodes["n2"]), []);
        Assert.Equal(4096, (await AskAsync<OperationFrame>(actor, question)).Items.Length);

        var returned = Start(nodes["n2"], second);

        await Eventually.HoldsAsync(async () => (await AskAsync<OperationFrame>(actor, question)).Items.IsEmpty);
        var deleted = await Assert.ThrowsAsync<CrdtRefusedException>(() => AskAsync<Shown>(returned, new Show(Name($"c{Deleted - 1}"))));
        Assert.Equal(CrdtRefusal.Conflict, deleted.Reason);
    }

    [Fact]
    public async Task A_slow_watch_keeps_the_newest_values_and_a_deletion_keeps_only_a_tombstone()
    {
        using var folder = new TemporaryDirectory();
        using var storage = NodeStorage.Open(folder["n1"], new NodeStorageOptions(), _ => { });
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var (actor, name) = (Start(nodes["n1"], storage), Name("visits"));
        var client = new OperationClient(nodes["n1"].Part<ActorSystem>(), CrdtSettings.Default);
        using var bound = new CancellationTokenSource(Eventually.Patience);
        await using var watch = client.WatchAsync(name, bound.Token).GetAsyncEnumerator(bound.Token);
        Assert.True(await watch.MoveNextAsync());

        for (var i = 0; i < 20; i++)
            await client.ChangeAsync(name, new CrdtChange("inc") { By = 1 }, CrdtLevel.Local, Cancel);
        await client.DeleteAsync(name, CrdtLevel.Local, Cancel);

        for (var value = 5; value <= 20; value++)
            Assert.Equal($"{value}", await watch.MoveNextAsync() ? watch.Current.Value!.ToJsonString() : "ended");
        Assert.False(await watch.MoveNextAsync());
        await Eventually.HoldsAsync(() => new OperationStore(storage).Load() is [{ Operations: [], Checkpoint.State.IsEmpty: true }]);
        await actor.GracefulStop(Eventually.Patience);
        var restarted = Start(nodes["n1"], storage, "restarted");
        var deleted = await Assert.ThrowsAsync<CrdtRefusedException>(() => AskAsync<CrdtOutcome>(restarted, new Create(name)));
        Assert.Equal(CrdtRefusal.Conflict, deleted.Reason);
    }

    [Fact]
    public async Task A_new_node_does_not_report_a_crdt_as_missing_before_it_knows_the_replica_set()
    {
        using var folder = new TemporaryDirectory();
        using var storage = NodeStorage.Open(folder["new"], new NodeStorageOptions(), _ => { });
        await using var nodes = await RegisterNodes.StartAsync(2, Cancel);
        var actor = Start(await nodes.StartApartAsync("new", Cancel), storage);

        await Assert.ThrowsAsync<CrdtUnansweredException>(() => AskAsync<Shown>(actor, new Show(Name("visits"))));
    }

    private static Task<T> AskAsync<T>(IActorRef to, object message) => to.Ask<T>(message, Eventually.Patience, Cancel);

    private static ReplicaId DiskOf(RegisterNode node) => node.Part<EngineOptions>().Self;

    private static IActorRef Start(RegisterNode node, NodeStorage storage, string name = OperationActor.Name)
    {
        var system = (ExtendedActorSystem)node.Part<ActorSystem>();
        var serializer = new OperationSerializer(system);
        system.Serialization.AddSerializer("operations", serializer);
        system.Serialization.AddSerializationMap(typeof(OperationFrame), serializer);
        var parts = new OperationActor.Parts(
            DiskOf(node), storage, node.Part<ReplicaEngine>(), node.Part<NodeDirectory>(), new CrdtCatalogue(system),
            node.Part<NodeEventLog>(), CrdtSettings.Default with { MaxKeys = 1 }, TimeProvider.System);
        return system.ActorOf(OperationActor.Props(parts), name);
    }

    private static CrdtName Name(string name) => new(CrdtTypes.Named("op-counter"), name);
}
