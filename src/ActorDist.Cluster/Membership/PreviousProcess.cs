using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// An earlier process at this node's address. A node normally never sees one, but two members can admit two processes of one node
/// before they gossip.
/// </summary>
internal static class PreviousProcess
{
    public static bool Is(Member member, UniqueAddress self) => member.Address.Equals(self.Address) && !member.UniqueAddress.Equals(self);

    /// <summary>
    /// Akka's replicator must not receive these events, because it compares only the address. It would take a removal for its own, and
    /// stop. It would also count its own address as unreachable for good, and stop pruning.
    /// </summary>
    public static bool IsSubjectOf(object message, UniqueAddress self) => message switch
    {
        ClusterEvent.IMemberEvent change => Is(change.Member, self),
        ClusterEvent.ReachabilityEvent change => Is(change.Member, self),
        _ => false,
    };
}
