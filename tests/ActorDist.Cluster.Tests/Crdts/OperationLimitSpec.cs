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

        var views = Channel.CreateUnbounded<CrdtView>();
        actor.Tell(new Follow(Name("watched"), views.Writer));
        await Assert.ThrowsAsync<CrdtRefusedException>(() => views.Reader.Completion.WaitAsync(Eventually.Patience, Cancel));

        actor.Tell(new OperationFrame(new ReplicaId(0, 2), [new("op-counter", "theirs", new BroadcastMessage.Have(1, default))]));
        Assert.Equal("0", (await AskAsync<Shown>(new Show(Name("theirs")))).Value.ToJsonString());

        Task<T> AskAsync<T>(object message) => actor.Ask<T>(message, Eventually.Patience, Cancel);
    }

    private static CrdtName Name(string name) => new(CrdtTypes.Named("op-counter"), name);
}
