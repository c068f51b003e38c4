using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>Selects the members that run ActorDist. In an application's cluster, seed nodes and front ends may not.</summary>
internal static class Participants
{
    /// <summary>The role of members that call <c>AddActorDist</c>.</summary>
    public const string Role = "actordist";

    /// <summary>Whether participants are selected by role. If this node lacks the role, it treats every member as a participant.</summary>
    public static bool SelectsByRole(this Akka.Cluster.Cluster cluster) => cluster.SelfRoles.Contains(Role);

    /// <summary>A member whose role was overwritten counts once it has introduced itself to the directory.</summary>
    public static bool IsParticipant(this Akka.Cluster.Cluster cluster, Member member, NodeDirectory directory) =>
        !cluster.SelectsByRole() || member.HasRole(Role)
        || directory.Nodes.Any(node => string.Equals(node.Address, member.Address.ToString(), StringComparison.Ordinal));
}
