using System.Collections.Immutable;
using System.Reflection;
using ActorDist.Cluster.Compatibility;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Makes Akka's keep-majority strategy count replicas. It can count the members with a role, but roles are fixed at start-up and the
/// replica set is not. So the voters get a role in the strategy's own list of members, for the duration of one decision.
/// </summary>
internal static class ResolverVoters
{
    private const string VoterRole = "actordist-voter";

    private static readonly Type KeepMajority = Type.GetType("Akka.Cluster.SBR.KeepMajority, Akka.Cluster", throwOnError: true)!;
    private static readonly Type Tick = Type.GetType("Akka.Cluster.SBR.SplitBrainResolverBase+Tick, Akka.Cluster", throwOnError: true)!;
    private static readonly PropertyInfo Role = AkkaInternals.Member<PropertyInfo>(KeepMajority.BaseType!, "Role");
    private static readonly PropertyInfo AllMembers = AkkaInternals.Member<PropertyInfo>(KeepMajority.BaseType!, "AllMembers");
    private static readonly PropertyInfo Unreachable = AkkaInternals.Member<PropertyInfo>(KeepMajority.BaseType!, "Unreachable");
    private static readonly FieldInfo Roles = AkkaInternals.Member<FieldInfo>(typeof(Member), "<Roles>k__BackingField");
    private static readonly MethodInfo Clone = AkkaInternals.Member<MethodInfo>(typeof(object), "MemberwiseClone");

    /// <summary>Passes a message to the resolver. Another strategy, or a role that the user has set, is left alone.</summary>
    public static bool Receive(object strategy, ReplicaMembership replicas, Akka.Actor.Receive resolver, object message)
    {
        if (message.GetType() != Tick || strategy.GetType() != KeepMajority || Role.GetValue(strategy) is string { Length: > 0 })
            return resolver(message);
        var members = (ImmutableSortedSet<Member>)AllMembers.GetValue(strategy)!;
        var unreachable = (ImmutableHashSet<UniqueAddress>)Unreachable.GetValue(strategy)!;
        UniqueAddress[] counted = [.. members.Where(member => MayCount(member, unreachable)).Select(member => member.UniqueAddress)];
        var voters = unreachable.IsEmpty ? counted : replicas.Voters(counted, unreachable.Contains);
        if (ReferenceEquals(voters, counted))
            return resolver(message);

        var marked = members.Select(member => voters.Contains(member.UniqueAddress) ? AsVoter(member) : member);
        AllMembers.SetValue(strategy, marked.ToImmutableSortedSet(members.KeyComparer));
        Role.SetValue(strategy, VoterRole);
        try
        {
            return resolver(message);
        }
        finally
        {
            AllMembers.SetValue(strategy, members);
            Role.SetValue(strategy, value: null);
        }
    }

    /// <summary>A replica that is joining or exiting in this side's view may count on the other side, and give it the majority.</summary>
    private static bool MayCount(Member member, ImmutableHashSet<UniqueAddress> unreachable) =>
        member.Status is MemberStatus.Up or MemberStatus.Leaving
        || (member.Status is not MemberStatus.Down && unreachable.Contains(member.UniqueAddress));

    private static Member AsVoter(Member member)
    {
        var copy = (Member)Clone.Invoke(member, parameters: null)!;
        Roles.SetValue(copy, member.Roles.Add(VoterRole));
        return copy;
    }
}
