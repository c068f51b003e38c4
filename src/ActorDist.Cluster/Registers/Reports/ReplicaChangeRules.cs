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
    public string? Objection() => MissingMajority() ?? SilentCopier() ?? LastCopyAtRisk();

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

    /// <summary>Counts all silent replicas, not only those being removed, or removing them one at a time would bypass the check.</summary>
    private string? LastCopyAtRisk()
    {
        if (joint.Old.Except(joint.New).All(isLive))
            return null;
        var silent = Silent(joint.Old);
        if (stores.FirstOrDefault(each => each.FewestCopies <= silent.Count) is not { } store)
            return null;

        return $"No answer from the disk of {Names(silent)}. With n = {store.FewestCopies}, the "
            + $"{store.Name} may have no other copy of some objects. Nothing was changed. Start those nodes, then remove them. "
            + "If the disks are lost, repeat the change with --force (HTTP: \"force\": true).";
    }

    private bool HasMajority(IEnumerable<Member> set) => set.Count(isLive) > set.Count() / 2;

    private List<Member> Silent(IEnumerable<Member> set) => [.. set.Where(member => !isLive(member))];

    private string Describe(IEnumerable<Member> set) =>
        $"({Names(set)}) has no live majority: no answer from the disk of {Names(Silent(set))}";
}
