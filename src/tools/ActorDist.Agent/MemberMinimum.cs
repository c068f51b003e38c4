using Akka.Cluster;

namespace ActorDist.Agent;

/// <summary>Explains why Akka keeps members Joining.</summary>
internal static class MemberMinimum
{
    /// <summary>The first minimum that the members do not reach, with the remedy. Null if they reach all.</summary>
    public static string? Unmet(ClusterSettings settings, IReadOnlyCollection<Member> members)
    {
        if (members.Count < settings.MinNrOfMembers)
        {
            return $"No member becomes Up until {settings.MinNrOfMembers} have joined, and {members.Count} have. "
                + $"Start more nodes, or pass: --set akka.cluster.min-nr-of-members={members.Count}";
        }

        foreach (var (role, minimum) in settings.MinNrOfMembersOfRole.OrderBy(each => each.Key, StringComparer.Ordinal))
        {
            var count = members.Count(member => member.HasRole(role));
            if (count >= minimum)
                continue;

            var roles = members.SelectMany(member => member.Roles).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
            return $"No member becomes Up until the role '{role}' is on {minimum} (akka.cluster.role.{role}.min-nr-of-members), and it is "
                + $"on {count}. The members have these roles: {string.Join(", ", roles.DefaultIfEmpty("none"))}. "
                + $"Give it to more nodes with --role NODE={role}, or with a group in actordist.json.";
        }

        return null;
    }
}
