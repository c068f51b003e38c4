using ActorDist.Cluster.Membership;
using ActorDist.Management.Membership;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>Decides the cluster roles of a node.</summary>
internal static class NodeRoles
{
    public const string Setting = "akka.cluster.roles";

    /// <summary>The role that carries the node's name, followed by the configured ones.</summary>
    public static string[] Of(string name, Config config)
    {
        var configured = config.GetStringList(Setting, []).Where(role => !IsReserved(role));
        return [NodeDirectory.RoleOf(name), .. configured.Distinct(StringComparer.Ordinal)];
    }

    /// <summary>
    /// Peers would take a second role "name-X" for the node's name. The role "actordist" marks an embedded node, which treats members
    /// without that role as an application's own.
    /// </summary>
    private static bool IsReserved(string role) =>
        role is Participants.Role || role.StartsWith(MemberNames.RolePrefix, StringComparison.Ordinal);
}
