using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Repair;

namespace ActorDist.Cluster.Health;

/// <summary>Decides whether a node has recovered from its own start, and whether the cluster can do without it.</summary>
internal static class RestartRules
{
    private const string Changing = "The replica set is changing. Follow it with 'replicas progress', or run 'replicas cancel'.";

    /// <summary>Why this node has not recovered from its start, or null if it has or is not meant to be a replica.</summary>
    public static string? WhyBehind(Member self, Configuration replicas, RepairStatus repair)
    {
        var isReplica = replicas.IndexOf(self.Id) >= 0;
        var hasLostDisk = replicas.Members.Any(
            member => member.Id != self.Id && string.Equals(member.Name, self.Name, StringComparison.Ordinal));
        if (hasLostDisk)
            return isReplica ? Changing : $"{self.Name} runs on a new disk, which is not a replica. Run 'replicas replace -o {self.Name}'.";

        // Repair pauses during a change, which can be blocked for long. The node serves meanwhile, and CheckStop holds every replica.
        if (!isReplica || replicas.IsJoint)
            return null;
        return IsRepaired(self, replicas, repair) ? null : "The registers are being repaired. This is automatic.";
    }

    /// <summary>
    /// A comparison with a majority is enough, because every acknowledged write is on one of its disks. Requiring all replicas would keep
    /// the survivors of an outage from passing.
    /// </summary>
    public static bool IsRepaired(Member self, Configuration replicas, RepairStatus repair)
    {
        var compared = repair.Peers.Where(peer => peer.CompleteAt is not null).Select(peer => peer.Name).ToHashSet(StringComparer.Ordinal);
        return IsMajority(replicas, member => member.Id == self.Id || compared.Contains(member.Name));
    }

    /// <summary>Whether the other replicas keep a majority if this node stops.</summary>
    /// <param name="self">This node's disk.</param>
    /// <param name="replicas">The replica set.</param>
    /// <param name="answers">The condition of each replica that has answered, including this one.</param>
    /// <param name="outsiders">The names of the known nodes whose disk is not in the replica set.</param>
    public static StopVerdict CheckStop(
        ReplicaId self, Configuration replicas, IReadOnlyList<ReplicaCondition> answers, params IReadOnlyList<string> outsiders)
    {
        if (replicas.IndexOf(self) < 0)
            return StopVerdict.Safe;
        if (replicas.Members.All(member => AnswerOf(member.Id) is { Intent: not StopIntent.None }))
            return new(StopKind.Unavoidable, "Every replica was told to stop.");
        if (!replicas.IsJoint && !IsMajority(replicas, member => member.Id != self))
            return new(StopKind.Unavoidable, "The replica set is too small to keep a majority without this node. Run 'replicas add'.");

        var upholdsMajority = CanWrite(self) && IsMajority(replicas, member => CanWrite(member.Id));
        var kind = upholdsMajority ? StopKind.Needed : StopKind.NotHelping;
        if (replicas.IsJoint)
            return new(kind, Changing);
        if (IsMajority(replicas, member => member.Id != self && FaultOf(AnswerOf(member.Id)) is null))
            return StopVerdict.Safe;

        var faults =
            from member in replicas.Members
            let hasNewDisk = AnswerOf(member.Id) is null && outsiders.Contains(member.Name, StringComparer.Ordinal)
            let fault = hasNewDisk ? "has a new disk, which is not a replica" : FaultOf(AnswerOf(member.Id))
            where member.Id != self && fault is not null
            select $"{member.Name} {fault}";
        var causes = string.Join(", ", faults.Order(StringComparer.Ordinal));
        return new(kind, $"The other replicas have no majority: {causes}. If this lasts, run 'cluster doctor'.");

        ReplicaCondition? AnswerOf(ReplicaId disk) => answers.FirstOrDefault(answer => answer.Disk == disk);

        bool CanWrite(ReplicaId disk) => AnswerOf(disk) is { CanWrite: true };
    }

    /// <summary>Why a replica cannot stand in for another, or null if it can.</summary>
    private static string? FaultOf(ReplicaCondition? answer) => answer switch
    {
        null => "does not answer",
        { Intent: StopIntent.Stopping } => "is stopping",
        { CanWrite: false } => "cannot write",
        { IsRepaired: false } => "is being repaired",
        _ => null,
    };

    private static bool IsMajority(Configuration replicas, Func<Member, bool> votes) =>
        replicas.IsMajority(replicas.Members.Where(votes).Aggregate(0u, (all, member) => all | replicas.BitOf(member.Id)));
}
