using Akka.Actor;

namespace ActorDist.Cluster.Membership;

internal static class MemberAddresses
{
    /// <summary>Whether this node knows a member at an address, in any status.</summary>
    public static bool HasMemberAt(this Akka.Cluster.Cluster cluster, Address address) =>
        cluster.State.Members.Any(member => member.Address.Equals(address));
}
