using System.Text.Json.Serialization;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Management.Palettes;

/// <summary>One member as <c>cluster show</c> prints it.</summary>
/// <param name="Address">Full address, for example <c>akka.tcp://actordist@127.0.0.1:4053</c>.</param>
/// <param name="Roles">Roles in alphabetical order.</param>
/// <param name="Status">Membership status in lower case: joining, weaklyup, up, leaving, exiting, down.</param>
/// <param name="IsUnreachable">The gossip of this node marks it unreachable.</param>
/// <param name="AppVersion">The version the member announced.</param>
internal sealed record MemberRow(string Address, IReadOnlyList<string> Roles, string Status, bool IsUnreachable, string AppVersion)
{
    /// <summary>The row in the format of Petabridge.Cmd: address, [roles], status, reachability, version.</summary>
    [JsonIgnore]
    public string Text =>
        $"{Address} | [{string.Join(',', Roles)}] | {Status} | {(IsUnreachable ? "unreachable" : "")} | {AppVersion}";

    /// <summary>Every member of a state, in address order.</summary>
    public static IReadOnlyList<MemberRow> Of(ClusterEvent.CurrentClusterState state)
    {
        var unreachable = state.Unreachable.Select(m => m.UniqueAddress).ToHashSet();
        return [.. state.Members.OrderBy(m => m.Address, Member.AddressOrdering).Select(m => Of(m, unreachable.Contains(m.UniqueAddress)))];
    }

    /// <summary>One member.</summary>
    public static MemberRow Of(Member member, bool unreachable) => new(
        member.Address.ToString(),
        [.. member.Roles.Order(StringComparer.Ordinal)],
        StatusName(member.Status),
        unreachable,
        member.AppVersion.Version);

    /// <summary>Some members of a state as a table for a terminal.</summary>
    internal static string? Table(ClusterEvent.CurrentClusterState state, IEnumerable<Member> members)
    {
        var oldest = state.Members.Where(member => member.Status is MemberStatus.Up or MemberStatus.Leaving).Min(Member.AgeOrdering);
        return TextTable.Of(members, ["NODE", "STATUS", "ADDRESS", "ROLES", "VERSION", "NOTES"], member =>
        [
            MemberNames.FromRole(member),
            StatusName(member.Status),
            MemberNames.FromAddress(member.Address),
            string.Join(',', member.Roles.Where(role => !role.StartsWith(MemberNames.RolePrefix, StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)),
            member.AppVersion.Version,
            TextTable.Notes(
                state.Unreachable.Contains(member) ? "unreachable" : null,
                member.Address.Equals(state.Leader) ? "leader" : null,
                member.Equals(oldest) ? "oldest" : null),
        ]);
    }

    /// <summary>The status as rows and events print it.</summary>
    public static string StatusName(MemberStatus status) => status.ToString().ToLowerInvariant();

    /// <summary>
    /// Resolves a node name, <c>akka.tcp://system@host:port</c>, <c>system@host:port</c> or <c>host:port</c> to a member's address.
    /// </summary>
    /// <exception cref="CommandRefusedException">No member matches, or the name is ambiguous.</exception>
    public static Address Find(ClusterEvent.CurrentClusterState state, string text)
    {
        // A name can be ambiguous, because a node that returns on another port shares it with its dead predecessor.
        var named = state.Members.Where(member => string.Equals(MemberNames.FromRole(member), text, StringComparison.Ordinal)).Select(member => member.Address).ToList();
        if (named.Count > 0)
            return named is [var only] ? only : throw new CommandRefusedException($"several members are named '{text}'; use one of {string.Join(", ", named)}");
        foreach (var member in state.Members)
        {
            var full = member.Address.ToString();
            if (full.Equals(text, StringComparison.OrdinalIgnoreCase)
                || full.EndsWith($"//{text}", StringComparison.OrdinalIgnoreCase)
                || full.EndsWith($"@{text}", StringComparison.OrdinalIgnoreCase))
            {
                return member.Address;
            }
        }

        var members = state.Members.Select(member => $"{MemberNames.FromRole(member)} {member.Address}".Trim());
        throw new CommandRefusedException($"no member has the address '{text}' or that name; members: {string.Join(", ", members)}");
    }
}
