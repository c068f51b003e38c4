using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Akka.Util;
using static ActorDist.Cluster.Health.HealthStatus;

namespace ActorDist.Cluster.Health;

/// <summary>The checks that compare nodes with each other and with the replica set.</summary>
internal static class ClusterChecks
{
    public static IEnumerable<HealthFinding> Of(
        IReadOnlyList<ExaminedNode> nodes, Configuration replicas, IReadOnlyList<Member> ring, BucketOptions bucket, TimeSpan maxSkew)
    {
        var live = nodes.Where(node => node.CanWrite).Select(node => node.Disk).ToHashSet();
        HealthFinding[] stores = replicas.Epoch == 0
            ? [new("registers", Critical, "This node does not know the replica set yet.", "Start the other nodes, or ask another node.")]
            :
            [
                Store("registers", "A majority", replicas.Members, live, Math.Min(Spare(replicas.Old), Spare(replicas.New))),
                QuorumStore(ring, bucket, live),
                Store("crdts", "Local access", replicas.Members, live, replicas.Members.Count(member => live.Contains(member.Id)) - 1),
                ReplicaChange(replicas, live),
            ];
        return
        [
            .. stores,
            .. Nodes(nodes, replicas),
            Versions(nodes),
            Clocks([.. nodes.Where(node => node.Report is not null)], maxSkew),
            .. nodes.SelectMany(node => node.Report?.Findings.Select(finding => finding with { Node = node.Name }) ?? []),
        ];

        int Spare(IEnumerable<Member> set) => set.Count(member => live.Contains(member.Id)) - (set.Count() / 2 + 1);
    }

    /// <summary>Finds a partition between other members, which both still answer the doctor.</summary>
    public static IEnumerable<HealthFinding> Links(IReadOnlyList<SeenNode> members) =>
        from member in members
        where member is { IsSuspected: true, State: not SeenNode.Unreachable }
        select new HealthFinding("links", Warning, "Another member cannot reach it.", "Compare the views with '--all cluster doctor'.") { Node = member.Name };

    /// <summary>Akka takes mixed application versions for a rolling update, and rebalances no shard until it ends.</summary>
    public static IEnumerable<HealthFinding> AppVersions(IEnumerable<(string Node, AppVersion Version)> members)
    {
        var versions = members.OrderBy(member => member.Node, StringComparer.Ordinal)
            .GroupBy(member => member.Version, member => member.Node)
            .Select(nodes => $"{nodes.Key} on {string.Join(", ", nodes)}")
            .ToList();
        if (versions.Count <= 1)
            yield break;

        yield return new HealthFinding(
            "versions",
            Warning,
            $"Shards are not rebalanced, because akka.cluster.app-version differs: {string.Join("; ", versions)}.",
            "Finish the rolling upgrade, or give every node the same value.");
    }

    /// <summary>
    /// Checks the quorum store's availability for the worst case, in which every failed replica is a primary of the same key.
    /// </summary>
    private static HealthFinding QuorumStore(IReadOnlyList<Member> ring, BucketOptions bucket, HashSet<ReplicaId> live)
    {
        if (ring.Count == 0)
            return new("quorum-store", Critical, "This node does not know the store's replicas yet.", "Run the command again.");
        var (n, up) = (Math.Min(bucket.N, ring.Count), ring.Count(member => live.Contains(member.Id)));
        var primaries = n - (ring.Count - up);
        var spare = (bucket.Sloppy ? up : primaries) - Math.Max(Size(bucket.R), Size(bucket.W));
        if (Math.Max(Size(bucket.PR), Size(bucket.PW)) is > 0 and var required)
            spare = Math.Min(spare, primaries - required);
        var rule = $"A {(bucket.Sloppy ? "sloppy" : "strict")} quorum (n={n}, r={Size(bucket.R)}, w={Size(bucket.W)})";
        return Store("quorum-store", rule, ring, live, spare);

        int Size(QuorumSize size) => size.Resolve(n, QuorumSize.Default);
    }

    private static HealthFinding Store(string check, string rule, IReadOnlyList<Member> members, HashSet<ReplicaId> live, int spare)
    {
        var missing = members.Where(member => !live.Contains(member.Id)).ToList();
        var count = $"{members.Count - missing.Count} of {members.Count} replicas are available.";
        var remedy = missing.Count > 0 ? $"Bring back {Names(missing)}."
            : members.Count < 3 || spare < 0 ? "Start more nodes and run 'replicas add'."
            : null;
        if (spare < 0)
            return new(check, Critical, $"{count} {rule} needs {-spare} more.", $"{remedy} For lost disks, see 'actordist recover -h'.");
        return new(check, remedy is null ? Ok : Warning, $"{count} {rule} survives {spare} more failure{(spare == 1 ? "" : "s")}.", remedy)
        {
            Tolerates = spare,
        };
    }

    private static HealthFinding ReplicaChange(Configuration replicas, HashSet<ReplicaId> live)
    {
        const string Check = NodeChecks.ReplicaChange;
        if (!replicas.IsJoint)
            return new(Check, Ok, "The replica set is not changing.");
        var votes = live.Select(replicas.IndexOf).Where(index => index >= 0).Aggregate(0u, (all, index) => all | 1u << index);
        var needed = (replicas.IsMajority(votes) ? replicas.MustCopy() : replicas.All) & ~votes;
        var (change, blockers) = ($"The change to {Names(replicas.New)}", Names(replicas.Members.Where((_, i) => (needed >> i & 1) != 0)));
        return needed == 0
            ? new(Check, Warning, $"{change} is in progress.", "Follow it with 'replicas progress'.")
            : new(Check, Warning, $"{change} is blocked by {blockers}.", $"Bring back {blockers}, or run 'replicas cancel'.");
    }

    private static IEnumerable<HealthFinding> Nodes(IReadOnlyList<ExaminedNode> nodes, Configuration replicas)
    {
        var answering = nodes.Where(node => node.Answers).ToList();
        var missing = replicas.Members.Where(member => !answering.Exists(node => node.Disk == member.Id)).Select(member => member.Name);
        var others = nodes.Where(node => !node.Answers).Select(node => node.Name);
        return missing.Select(name => answering.Exists(node => string.Equals(node.Name, name, StringComparison.Ordinal))
                ? Of(name, "The node runs on a new disk, which is not a replica.", $"Run 'replicas replace -o {name}'.")
                : Of(name, "The replica does not answer.", $"Start it or fix its network. If lost: 'replicas replace -o {name} -w NEW'."))
            .Concat(others.Select(name => Of(name, "The member does not answer.", "Start it, or remove it with 'cluster down -a'.")))
            .DistinctBy(finding => finding.Node, StringComparer.Ordinal)
            .DefaultIfEmpty(new HealthFinding("nodes", Ok, $"{nodes.Count} of {nodes.Count} members answer."));

        static HealthFinding Of(string node, string message, string remedy) => new("nodes", Warning, message, remedy) { Node = node };
    }

    private static HealthFinding Versions(IReadOnlyList<ExaminedNode> nodes)
    {
        var versions = nodes.Where(node => node.Report is not null)
            .GroupBy(node => node.Report!.Version, StringComparer.Ordinal)
            .Select(group => $"{group.Key} on {string.Join(", ", group.Select(node => node.Name))}").ToList();
        return versions.Count > 1
            ? new("versions", Warning, $"Versions are mixed: {string.Join("; ", versions)}.", "Finish the rolling upgrade.")
            : new("versions", Ok, $"{versions.FirstOrDefault("No node answered")}.");
    }

    /// <summary>Reports only skew that network delay cannot explain.</summary>
    private static HealthFinding Clocks(IReadOnlyList<ExaminedNode> nodes, TimeSpan maxSkew)
    {
        if (nodes.MaxBy(node => node.ClockOffset.Min) is not { } ahead || nodes.MinBy(node => node.ClockOffset.Max) is not { } behind)
            return new("clocks", Warning, "No node reported its clock.", "Run the command again.");
        var (skew, limit) = (ahead.ClockOffset.Min - behind.ClockOffset.Max, (long)maxSkew.TotalMilliseconds);
        return skew > limit
            ? new("clocks", Warning, $"{ahead.Name} is at least {skew} ms ahead of {behind.Name}.", "Synchronize the clocks with NTP.")
            : new("clocks", Ok, $"No skew above {limit} ms was found.");
    }

    private static string Names(IEnumerable<Member> members) =>
        string.Join(", ", members.Select(member => member.Name).Order(StringComparer.Ordinal));
}
