using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Health;

/// <summary>Decides whether a node has recovered from its own start, and whether the cluster can do without it.</summary>
internal static class RestartRules
{
    /// <summary>Why this node cannot yet stand in for another replica, or null if it can or is not meant to be a replica.</summary>
    /// <remarks>
    /// A comparison with a majority is enough, because every acknowledged write is on one of its disks. Requiring all replicas would keep
    /// the survivors of an outage from passing.
    /// </remarks>
    public static string? WhyBehind(Member self, Configuration replicas, RepairStatus repair)
    {
        var isReplica = replicas.IndexOf(self.Id) >= 0;
        if (!isReplica && HasName(replicas, self.Name))
            return $"{self.Name} runs on a new disk, which is not a replica. Run 'replicas replace -o {self.Name}'.";
        if (!isReplica)
            return null;
        if (replicas.IsJoint)
            return "The replica set is changing. Follow it with 'replicas progress'.";

        var compared = repair.Peers.Where(peer => peer.CompleteAt is not null).Select(peer => peer.Name).ToHashSet(StringComparer.Ordinal);
        var complete = VotesOf(replicas, member => member.Id == self.Id || compared.Contains(member.Name));
        return replicas.IsMajority(complete) ? null : "The registers are being repaired. This is automatic.";
    }

    /// <summary>Whether the other replicas keep a majority if this node stops.</summary>
    /// <param name="self">This node.</param>
    /// <param name="replicas">The replica set.</param>
    /// <param name="running">The disks of the nodes that answer and are not leaving.</param>
    public static StopVerdict CheckStop(Member self, Configuration replicas, IReadOnlySet<ReplicaId> running)
    {
        if (replicas.IndexOf(self.Id) < 0)
            return StopVerdict.Allowed;
        if (replicas.IsMajority(VotesOf(replicas, member => member.Id != self.Id && running.Contains(member.Id))))
            return StopVerdict.Allowed;

        var missing = replicas.Members.Where(member => member.Id != self.Id && !running.Contains(member.Id)).ToList();
        if (missing.Count == 0 && !replicas.IsJoint)
            return new("The replica set is too small to keep a majority without this node. Run 'replicas add'.", IsWorthWaiting: false);
        if (missing.Count == 0)
            return new("The change of the replica set needs this node. Follow it with 'replicas progress'.", IsWorthWaiting: true);

        var names = string.Join(", ", missing.Select(member => member.Name).Order(StringComparer.Ordinal));
        var hasMajority = replicas.IsMajority(VotesOf(replicas, member => !missing.Contains(member)));
        return new($"The other replicas have no majority. Bring back or replace {names}.", IsWorthWaiting: hasMajority);
    }

    private static bool HasName(Configuration replicas, string name) =>
        replicas.Members.Any(member => string.Equals(member.Name, name, StringComparison.Ordinal));

    private static uint VotesOf(Configuration replicas, Func<Member, bool> votes) =>
        replicas.Members.Where(votes).Aggregate(0u, (all, member) => all | 1u << replicas.IndexOf(member.Id));
}

/// <param name="Objection">Why the node should keep running, or null if it may stop.</param>
/// <param name="IsWorthWaiting">Whether the node upholds a majority now, and can stop once other replicas are back.</param>
internal sealed record StopVerdict(string? Objection, bool IsWorthWaiting)
{
    public static StopVerdict Allowed { get; } = new(Objection: null, IsWorthWaiting: false);
}
