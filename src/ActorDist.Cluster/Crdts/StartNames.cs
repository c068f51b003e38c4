using ActorDist.Cluster.Membership;
using Akka.Cluster;

namespace ActorDist.Cluster.Crdts;

/// <summary>
/// Display names for node incarnations: <c>n1</c> for the current one, <c>n1#uid</c> for an earlier one, or the address if no member has
/// it.
/// </summary>
internal static class StartNames
{
    /// <summary>Returns an incarnation's display name, based on the local view of the membership.</summary>
    public static string NameOf(this Akka.Cluster.Cluster cluster, UniqueAddress start)
    {
        foreach (var member in cluster.State.Members)
        {
            if (member.Address.Equals(start.Address))
                return member.UniqueAddress.Equals(start) ? NodeDirectory.NameOf(member) : $"{NodeDirectory.NameOf(member)}#{start.Uid}";
        }

        return $"{start.Address.HostPort()}#{start.Uid}";
    }

    /// <summary>Returns the unique address of the named member, or null.</summary>
    public static UniqueAddress? Find(this Akka.Cluster.Cluster cluster, string name) => cluster.State.Members
        .FirstOrDefault(member => string.Equals(NodeDirectory.NameOf(member), name, StringComparison.Ordinal))?.UniqueAddress;
}
