using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using Akka.Actor;
using static ActorDist.Cluster.Registers.HandingOver.HandOverProtocol;

namespace ActorDist.Cluster.Registers.HandingOver;

/// <summary>Runs the handover of this node's stores on request, and reports its progress.</summary>
internal sealed class StoreReporter : ReceiveActor
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "replica-stores";

    private readonly ReplicaEngine _engine;
    private readonly IReadOnlyList<IReplicatedStore> _stores;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public StoreReporter(ReplicaEngine engine, ReplicaId self, IReadOnlyList<IReplicatedStore> stores)
    {
        (_engine, _stores) = (engine, stores);
        Receive<HandOver>(order => _ = ReportAsync(order).PipeTo(Sender, Self, report => new Stores(self, order.Epoch, report)));
    }

    /// <summary>The actor's props.</summary>
    public static Props Props(ReplicaEngine engine, ReplicaId self, IReadOnlyList<IReplicatedStore> stores) =>
        Akka.Actor.Props.Create(() => new StoreReporter(engine, self, stores));

    private async Task<StoreReport> ReportAsync(HandOver order)
    {
        var configuration = _engine.Replica?.Configuration ?? Configuration.None;
        if (configuration.Epoch != order.Epoch)
            return new StoreReport(configuration.Epoch, Round: 0, Owed: null);
        var all = new StoreReport(configuration.Epoch, order.Round, Owed: null);
        foreach (var store in _stores)
        {
            var report = await store.HandOverAsync(configuration, order.Round);
            all = new StoreReport(
                Math.Min(all.FollowedEpoch, report.FollowedEpoch),
                Math.Min(all.Round, report.Round),
                all.Owed ?? (report.Owed is { } owed ? $"{store.Name} {owed}" : null));
        }

        return all;
    }
}
