using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Management.Membership;

/// <summary>Names members in reports and messages.</summary>
internal static class MemberNames
{
    /// <summary>An ActorDist node carries its name in a role, such as "name-n1".</summary>
    public const string RolePrefix = "name-";

    /// <summary>The name in the member's role, or null if it has none.</summary>
    public static string? FromRole(Member member) =>
        member.Roles.FirstOrDefault(role => role.StartsWith(RolePrefix, StringComparison.Ordinal))?[RolePrefix.Length..];

    /// <summary>The member's name, or else its host and port.</summary>
    public static string Of(Member member) => FromRole(member) ?? FromAddress(member.Address);

    /// <summary>The name of the member at an address, or else the host and port.</summary>
    public static string Of(ClusterEvent.CurrentClusterState state, Address address) =>
        state.Members.FirstOrDefault(member => member.Address.Equals(address)) is { } found ? Of(found) : FromAddress(address);

    public static string FromAddress(Address address) => LaunchedNode.Current?.Find(address)?.Name ?? $"{address.Host}:{address.Port}";
}
