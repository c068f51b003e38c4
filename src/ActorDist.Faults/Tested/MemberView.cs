using Akka.Actor;

namespace ActorDist.Faults.Tested;

/// <summary>One node's view of its Akka cluster. The addresses include the UID, so a restarted node is a different member.</summary>
/// <param name="Self">The node itself, or null if it does not use Akka.Cluster.</param>
/// <param name="Up">The members that are Up and reachable.</param>
internal sealed record MemberView(string? Self, IReadOnlyList<string> Up)
{
    /// <summary>Reads Akka.Cluster's public API by name, so that applications that use only Akka.Remote do not depend on it.</summary>
    /// <returns>Null while the actor system is starting.</returns>
    public static MemberView? Of(ActorSystem system)
    {
        if (!system.Settings.HasCluster)
            return new MemberView(Self: null, []);
        if (!system.TryGetExtension(Type.GetType("Akka.Cluster.Cluster, Akka.Cluster", throwOnError: true), out var cluster))
            return null;
        var state = Get(cluster, "State");
        var reachable = ((IEnumerable<object>)Get(state, "Members")).Except((IEnumerable<object>)Get(state, "Unreachable"));
        return new MemberView(
            $"{Get(cluster, "SelfUniqueAddress")}",
            [.. reachable.Where(member => $"{Get(member, "Status")}" is "Up").Select(member => $"{Get(member, "UniqueAddress")}")]);
    }

    private static object Get(object target, string property) =>
        target.GetType().GetProperty(property)?.GetValue(target) ?? throw new MissingMemberException(target.GetType().FullName, property);
}
