using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>
/// Pauses Akka's pruning while there are bounded counters and a replica is not a member. That replica may be spending its rights in a
/// partition, and pruning would give them to the leader as well. Once it is a member, pruning waits until it has merged its state.
/// </summary>
internal sealed class PruningHold(ActorSystem system) : IExtension
{
    private volatile bool _hasBoundedCounters;

    public static PruningHold Get(ActorSystem system) => system.WithExtension<PruningHold, Provider>();

    public void NoteBoundedCounter() => _hasBoundedCounters = true;

    /// <summary>Whether the replicator must not receive a message.</summary>
    public bool Blocks(object message)
    {
        if (!_hasBoundedCounters || ReplicatorWire.KindOf(WrappedMessage.Unwrap(message)) is not ReplicatorWire.Kind.RemovedNodePruningTick)
            return false;
        if (ReplicaMembership.Get(system).Current is not { } replicas)
            return false;
        var up = Akka.Cluster.Cluster.Get(system).State.Members.Where(member => member.Status == MemberStatus.Up);
        return !replicas.IsAll(up.Select(member => member.UniqueAddress));
    }

    private sealed class Provider : ExtensionIdProvider<PruningHold>
    {
        public override PruningHold CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
