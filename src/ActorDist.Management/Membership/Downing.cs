using System.Globalization;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Management.Membership;

/// <summary>
/// Protects reachable members from being downed by mistake, over HTTP or pbm. A live member that is downed shuts down, and its shards may
/// start elsewhere before it notices.
/// </summary>
internal static class Downing
{
    /// <summary>The name under /user of an ActorDist node's lifecycle actor.</summary>
    public const string Recipient = "replica-rejoining";

    /// <summary>Tells one process not to return. It is text, so that a member of any release can read it.</summary>
    public static string NoticeFor(UniqueAddress member) => string.Create(CultureInfo.InvariantCulture, $"dismissed {member.Uid}");

    /// <summary>Downs a member. An ActorDist node that is reachable then exits. One that is not returns when it can.</summary>
    public static void Down(Akka.Cluster.Cluster cluster, Address address)
    {
        var state = cluster.State;
        var reachable = state.Members.Except(state.Unreachable).Where(member => member.Address.Equals(address));
        foreach (var member in reachable.Where(member => MemberNames.FromRole(member) is not null))
            cluster.System.ActorSelection($"{address}/user/{Recipient}").Tell(NoticeFor(member.UniqueAddress), ActorRefs.NoSender);
        cluster.Down(address);
    }

    /// <summary>Returns the reason to reject a down request, or null to allow it.</summary>
    /// <param name="state">This node's view of the cluster.</param>
    /// <param name="address">The member to down.</param>
    /// <param name="insists">Whether the caller forces it.</param>
    public static string? Refusal(ClusterEvent.CurrentClusterState state, Address address, bool insists)
    {
        if (insists || state.Members.FirstOrDefault(member => member.Address.Equals(address)) is not { } member || state.Unreachable.Contains(member))
            return null;
        var name = MemberNames.FromRole(member) is { Length: > 0 } known ? known : address.ToString();
        return $"{name} is reachable. Use leave to remove it gracefully, or force to down it anyway";
    }
}
