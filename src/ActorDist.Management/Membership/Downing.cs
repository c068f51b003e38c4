using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Guards the declaration that a member is dead, the same at every door: one that lives is cut off, its process ends, and its shards run
/// elsewhere before it knows.
/// </summary>
public static class Downing
{
    /// <summary>Why a member may not be declared down now, or null where it may.</summary>
    /// <param name="state">The members as this node sees them.</param>
    /// <param name="address">Whose death is declared.</param>
    /// <param name="insists">Whether whoever asks knows that it lives.</param>
    public static string? Refusal(ClusterEvent.CurrentClusterState state, Address address, bool insists)
    {
        if (insists || state.Members.FirstOrDefault(member => member.Address.Equals(address)) is not { } member || state.Unreachable.Contains(member))
            return null;
        var name = MemberNames.FromRole(member) is { Length: > 0 } known ? known : address.ToString();
        return $"{name} is reachable. Use leave to remove it gracefully, or force to down it anyway";
    }
}
