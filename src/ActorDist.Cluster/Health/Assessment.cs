using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using static ActorDist.Cluster.Health.Availability;

namespace ActorDist.Cluster.Health;

/// <summary>Decides from one node's observations which services work through it. It is pure, and the only place that decides this.</summary>
internal sealed record Assessment(
    string Self, IReadOnlyList<SeenNode> Members, IReadOnlyList<ExaminedNode> Nodes, Configuration Replicas, IReadOnlyList<HealthFinding> Findings)
{
    public BucketOptions Bucket { get; init; } = new();

    /// <summary>
    /// The result of live probe operations, or null if the caller cannot wait for them. The replica count is then used alone.
    /// </summary>
    public HealthProbe? Probe { get; init; }

    public bool HasCutLinks { get; init; }

    /// <summary>The node's lifecycle state, as users see it.</summary>
    public string State { get; init; } = "";

    /// <summary>False after an outage so long that the node must first compare its CRDTs with its peers.</summary>
    public bool HasLoadedCrdts { get; init; } = true;

    public string StartCommand { get; init; } = "";

    /// <summary>In a source checkout, pbm is next to cluster.sh and not on the PATH.</summary>
    private string Pbm => StartCommand[..(StartCommand.IndexOf("/cluster.sh ", StringComparison.Ordinal) + 1)] + "pbm";

    private bool IsMember => Members.Any(member => IsSelf(member.Name));

    /// <summary>If not, the missing members explain why messages pile up, and the summary names only them.</summary>
    private bool IsWhole => !Missing.Any() && !Members.Any(member => member.IsSuspected || member.State is SeenNode.Unreachable);

    private IEnumerable<Member> Missing => Replicas.Members.Where(replica => !Nodes.Any(node => node.Answers && node.Disk == replica.Id));

    private IEnumerable<HealthFinding> StalledShards => Findings.Where(finding => finding.Check is "sharding");

    private string[] OnNewDisks =>
        Sorted(Missing.Select(replica => replica.Name).Intersect(Nodes.Where(node => node.Answers).Select(node => node.Name), StringComparer.Ordinal));

    public HealthSummary Summarize()
    {
        var (services, seen) = (Services(), Seen());
        var available = Replicas.Members.Count(replica => Nodes.Any(node => node.CanWrite && node.Disk == replica.Id));
        var count = !IsMember ? $"The node is not a member ({State})."
            : Replicas.Epoch == 0 ? "The replica set is not known yet."
            : $"{available} of {Replicas.Members.Length} replicas are available.";
        var sentences = services.GroupBy(service => service.State, service => service.Label).OrderBy(same => same.Key)
            .Select(same => $"{(same.Key == Partial ? "May fail" : same.Key)}: {string.Join(", ", same)}.");
        string[] causes = [.. Causes(seen, services[0].State)];
        var status = services.Any(service => service.State == Unavailable) ? HealthStatus.Critical
            : OtherProblems().Select(finding => finding.Status)
                .Append(causes.Length > 0 || services.Any(service => service.State != Available) ? HealthStatus.Warning : HealthStatus.Ok).Max();
        return new HealthSummary(
            Self,
            status,
            string.Join(' ', sentences.Prepend(count)),
            services.ToDictionary(service => service.Name, service => service.State, StringComparer.Ordinal),
            seen,
            causes,
            [.. Commands(seen)],
            [.. Notes(seen)],
            State);
    }

    private (string Name, string Label, Availability State)[] Services()
    {
        var hasMajority = Passes("registers");
        var registers = Probe is { } probe && probe.ReadsQuorum != hasMajority ? Unknown : hasMajority ? Available : Unavailable;

        // Scaling requests can be partly available in a partition. Each needs a majority at its shard's owner, and an unreachable member
        // keeps its shards.
        var hasReadyPeer = Findings.Any(finding => finding is { Check: "ready", Status: HealthStatus.Ok } && !IsSelf(finding.Node));
        var isSplit = Members.Any(member => member.IsSuspected || member.State is SeenNode.Unreachable or "down");
        var hasFullDisk = Nodes.Any(node => node.Answers && !node.CanWrite);
        var requests = registers switch
        {
            Unavailable => isSplit && hasReadyPeer ? Partial : Unavailable,
            Available when isSplit || hasFullDisk || StalledShards.Any() || Probe?.NotReady is not null => Partial,
            _ => registers,
        };

        // A failed check may mean only partial availability. Without a sloppy quorum it describes the worst-placed key, and other keys may
        // still work.
        var hasPeers = Nodes.Count(node => node.Answers) > 1;
        var quorum = Passes("quorum-store") ? Available : hasPeers && Replicas.Epoch > 0 && DependsOnKey() ? Partial : Unavailable;
        return
        [
            ("registers", "registers", Here(registers)),
            ("requests", "scaling requests", Here(requests)),
            ("quorum-store", quorum == Available ? "quorum store" : "quorum store with default r and w", Here(quorum)),
            ("crdts", "local CRDT access", Here(Crdts())),
        ];

        bool DependsOnKey() => HasOwnReplicas() || hasFullDisk || Size(Bucket.PR) + Size(Bucket.PW) > 0 || Size(Bucket.R) != Size(Bucket.W);

        bool HasOwnReplicas() => !Bucket.Sloppy && Replicas.Members.Length > Bucket.N;

        int Size(QuorumSize size) => size.Resolve(Math.Min(Bucket.N, Replicas.Members.Length), QuorumSize.Default);

        Availability Crdts()
        {
            if (!HasLoadedCrdts)
                return Unavailable;
            return Probe is { RejectsNewCrdts: true } ? Partial : Available;
        }

        Availability Here(Availability state)
        {
            if (Probe is { RejectsWrites: true })
                return Unavailable;
            var rejectsSome = Probe is { RejectsNewKeys: true } || Nodes.Any(node => IsSelf(node.Name) && !node.CanWrite);
            return state == Available && rejectsSome ? Partial : state;
        }
    }

    private SeenNode[] Seen()
    {
        var replicas = Replicas.Members.Select(replica => replica.Name).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. Members.Append(new SeenNode(Self, SeenNode.Waiting))
                .Concat(replicas.Select(name => new SeenNode(name, IsMember ? SeenNode.Gone : SeenNode.Unknown)))
                .DistinctBy(node => node.Name, StringComparer.Ordinal)
                .Select(node => node with { IsReplica = replicas.Contains(node.Name) })
                .OrderBy(node => node.Name, StringComparer.Ordinal),
        ];
    }

    private IEnumerable<string> Causes(SeenNode[] seen, Availability registers)
    {
        var unreachable = Names(seen, SeenNode.Unreachable);
        var advice = StartCommand.Length > 0 || HasCutLinks ? "" : " Start each node, or fix its network.";
        if (Names(seen, SeenNode.Gone) is { Length: > 0 } gone)
            yield return $"Not in the cluster: {gone}.{advice}";
        if (unreachable.Length > 0)
            yield return $"Unreachable (dead, paused or partitioned): {unreachable}.{advice}";
        else if (Sorted(seen.Where(node => node.IsSuspected).Select(node => node.Name)) is [_, ..] suspected)
            yield return $"Unreachable from other members: {string.Join(", ", suspected)}.";
        if (HasCutLinks)
            yield return "An injected fault cuts links.";
        foreach (var name in OnNewDisks)
            yield return $"{name} is up on another disk, which is not a replica.";
        foreach (var same in StalledShards.Where(_ => registers != Unavailable).GroupBy(finding => finding.Remedy, StringComparer.Ordinal))
            yield return string.Join(' ', same.Select(finding => finding.Message).Append(same.Key));

        // Omit the not-ready reason if the lost majority already explains it.
        if (Probe?.NotReady is { } reason && (registers != Unavailable || !IsMember || Probe.RejectsWrites || Replicas.Epoch == 0))
            yield return reason;
        foreach (var same in OtherProblems().GroupBy(finding => finding.ToString(), finding => finding.Node, StringComparer.Ordinal))
            yield return same.First() is null ? same.Key : $"{string.Join(", ", same)}: {same.Key}";
    }

    /// <summary>
    /// Findings that the replica count does not show. Repair and stream warnings are omitted, because every restart causes them briefly.
    /// </summary>
    private IEnumerable<HealthFinding> OtherProblems() => Probe is null ? [] : Findings.Where(finding => finding.Status != HealthStatus.Ok
        && (finding.Check is NodeChecks.Disk or "certificates" or "budgets" or "restore" or NodeChecks.ReplicaChange
                or PartitionHealth.Name or "cloud-calls"
            || (ProblemHealth.IsCheck(finding.Check) && IsWhole)
            || (finding.Check is "clocks" && Nodes.Any(node => node.Report is not null))));

    private IEnumerable<string> Commands(SeenNode[] seen)
    {
        if (HasCutLinks)
            yield return $"{Pbm} {Self} fault heal";
        if (StartCommand.Length > 0 && seen.Any(node => node.State is SeenNode.Gone or SeenNode.Unreachable or SeenNode.Waiting))
            yield return StartCommand;
        foreach (var name in OnNewDisks)
            yield return $"{Pbm} {Self} replicas replace -o {name}";
    }

    private IEnumerable<string> Notes(SeenNode[] seen)
    {
        if (Findings.Any(finding => finding is { Check: "registers", Tolerates: 0 }))
            yield return "The registers will not survive the failure of another replica.";
        if (Replicas.Epoch > 0 && Sorted(seen.Where(node => node is { IsReplica: false, State: "up" }).Select(node => node.Name)) is [_, ..] others)
            yield return $"Not in the replica set: {string.Join(", ", others)}. To store data there too, run: "
                + $"{Pbm} replicas add -n {string.Join(" -n ", others)}";
    }

    private bool Passes(string check) =>
        Findings.Any(finding => string.Equals(finding.Check, check, StringComparison.Ordinal) && finding.Tolerates is not null);

    private bool IsSelf(string? name) => string.Equals(name, Self, StringComparison.Ordinal);

    private static string Names(SeenNode[] seen, string state) =>
        string.Join(", ", seen.Where(node => string.Equals(node.State, state, StringComparison.Ordinal)).Select(node => node.Name));

    private static string[] Sorted(IEnumerable<string> names) => [.. names.Order(StringComparer.Ordinal)];
}
