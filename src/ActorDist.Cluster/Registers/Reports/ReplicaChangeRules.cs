using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Reports;

/// <summary>Decides whether a replica change is safe and can finish, given the disks that answer.</summary>
/// <param name="joint">The configuration that the change would commit first.</param>
/// <param name="stores">The stores whose last copies must not be removed.</param>
/// <param name="isLive">Whether a replica's disk has answered.</param>
internal sealed class ReplicaChangeRules(Configuration joint, IReadOnlyList<IReplicatedStore> stores, Func<Member, bool> isLive)
{
    /// <summary>Why the change must be rejected, and what to do. Null if it may begin.</summary>
    public string? Objection() => MissingMajority() ?? SilentCopier() ?? UnforcedLoss();

    /// <summary>Why completing the change now could lose an acknowledged write. Null if it cannot.</summary>
    public string? RiskOfLoss()
    {
        var removed = joint.Old.Except(joint.New).ToList();
        if (removed.Count == 0)
            return null;

        // Count all silent replicas, not only the removed ones, or removing them one at a time would bypass the check.
        var silent = Silent(joint.Old);
        var unread = stores.FirstOrDefault(store => silent.Count >= store.FewestCopies(joint.Old.Count()));
        if (unread is not null && !removed.TrueForAll(member => isLive(member)))
        {
            return $"No answer from the disk of {Names(silent)}. With w = {unread.FewestCopies(joint.Old.Count())}, the {unread.Name} "
                + "may have no other copy of an acknowledged write.";
        }

        // The next removal relies on w copies too, so this one must leave that many.
        var unfilled = Silent(joint.New);
        if (stores.FirstOrDefault(store => unfilled.Count > store.SpareCopies(joint.New.Count())) is not { } thinned)
            return null;
        return $"No answer from the disk of {Names(unfilled)}. The {thinned.Name} would be left with too few copies of some writes.";
    }

    public static string Names(IEnumerable<Member> members) =>
        string.Join(", ", members.Select(member => member.Name).Order(StringComparer.Ordinal));

    private string? MissingMajority()
    {
        if (!HasMajority(joint.Old))
        {
            return $"The current replica set {Describe(joint.Old)}. Nothing was changed. Start the missing replicas. "
                + "If their disks are lost, see 'actordist recover --help'.";
        }

        if (!HasMajority(joint.New))
            return $"The new replica set {Describe(joint.New)}. Nothing was changed. Start, replace or remove the missing replicas first.";
        return null;
    }

    /// <summary>The change waits without a timeout for every replica that must copy the registers.</summary>
    private string? SilentCopier()
    {
        var copiers = joint.Members.Where((_, index) => (joint.MustCopy() >> index & 1) != 0);
        var silent = Silent(copiers);
        if (silent.Count == 0)
            return null;

        var reason = silent.Exists(member => joint.IsInOld(member.Id))
            ? "The change makes the majority smaller, so every remaining replica must copy the registers. Nothing was changed. "
                + "Start the missing replicas, or remove them in the same change."
            : "A new replica must copy the registers. Nothing was changed. Start it, or add another node.";
        return $"No answer from the disk of {Names(silent)}. {reason}";
    }

    private string? UnforcedLoss() => RiskOfLoss() is { } risk
        ? $"{risk} Nothing was changed. Start those nodes first. If the disks are lost, add --force (HTTP: \"force\": true)."
        : null;

    private bool HasMajority(IEnumerable<Member> set) => set.Count(isLive) > set.Count() / 2;

    private List<Member> Silent(IEnumerable<Member> set) => [.. set.Where(member => !isLive(member))];

    private string Describe(IEnumerable<Member> set) =>
        $"({Names(set)}) has no live majority: no answer from the disk of {Names(Silent(set))}";
}
