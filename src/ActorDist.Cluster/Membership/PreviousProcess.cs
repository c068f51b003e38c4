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
    /// Akka's replicator must not receive this event. It compares only the address, takes the removal for its own, and stops.
    /// </summary>
    public static bool IsRemovedBy(object message, UniqueAddress self) =>
        message is ClusterEvent.MemberRemoved removed && Is(removed.Member, self);
}
