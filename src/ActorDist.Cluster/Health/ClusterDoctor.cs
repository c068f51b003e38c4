using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Management.Membership;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Collects the input of <see cref="ClusterChecks"/> and <see cref="Assessment"/>. It asks each node directly, so it works without a quorum.</summary>
internal sealed class ClusterDoctor(
    ActorSystem system, NodeDirectory directory, IReplicas replicas, IQuorumReplicas quorum, QuorumSettings settings, NodeClock clock,
    LocalHealth local, ShardHealth shards)
{
    private const long ReportLifetimeMs = 5000;
    private const long OutageLifetimeMs = 250;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SummaryTimeout = TimeSpan.FromSeconds(1);

    private readonly NodeSurvey _survey = new(system, HealthReporter.Name);
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private volatile Cached<Task<ExaminedNode>[]>? _reports;
    private volatile Cached<string?>? _outage;

    public UpgradeFinalizer Upgrade { get; } = new(system, directory, replicas);

    private ReachableNodes Reachable => new(_cluster, directory);

    /// <summary>Runs every check. It waits up to 5 s for each node.</summary>
    public async Task<Diagnosis> DiagnoseAsync()
    {
        var (hints, probe) = (quorum.SurveyAsync(), local.ProbeAsync());
        var nodes = await Task.WhenAll(ReplicaNodes.ByDisk(directory.Nodes).Values
            .OrderBy(node => node.Name, StringComparer.Ordinal).Select(ExamineAsync));
        var assessment = Assess(nodes, await probe);
        List<HealthFinding> findings =
        [
            .. assessment.Findings,
            .. Upgrade.Findings,
            .. ClusterChecks.Links(assessment.Members),
            .. ClusterChecks.AppVersions(_cluster.State.Members.Select(member => (NameOf(member), member.AppVersion))),
            .. (await hints).Select(report => NodeChecks.Hints(report.Hints.Values.Sum(), settings.MaxHints) with { Node = report.Node })
                .Where(each => each.Status != HealthStatus.Ok),
        ];

        // A check passes on a node only if all of its parts do.
        var failed = findings.Where(each => each.Status != HealthStatus.Ok).Select(each => (each.Check, each.Node)).ToHashSet();
        findings.RemoveAll(each => each.Status == HealthStatus.Ok && failed.Contains((each.Check, each.Node)));
        return new Diagnosis(findings.Max(each => each.Status), [.. findings.Distinct()], assessment.Summarize());
    }

    /// <summary>
    /// Returns a summary that is cheap enough to poll. It takes reachability from the failure detector and caches node reports for 5 s.
    /// </summary>
    public async Task<HealthSummary> SummarizeAsync()
    {
        var probe = local.ProbeAsync();
        if (_reports is not { IsFresh: true } reports)
            _reports = reports = new([.. Reachable.Serving().Values.Select(ExamineAsync)], Environment.TickCount64 + ReportLifetimeMs);

        // Do not wait long for the reports. A late one only adds detail, and is cached for the next call.
        await Task.WhenAny(Task.WhenAll(reports.Value), Task.Delay(SummaryTimeout));
        var (reported, probed) = (await Task.WhenAll(reports.Value.Where(report => report.IsCompleted)), await probe);
        return Assess(Detected(reported), probed).Summarize();
    }

    /// <summary>The summary from the failure detector alone. It sends no message.</summary>
    public HealthSummary Glance() => Assess(Detected([]), probe: null).Summarize();

    /// <summary>The summary to add to an error, or null if every service is available. Cached, because errors come in bursts.</summary>
    public string? Outage()
    {
        if (_outage is { IsFresh: true } known)
            return known.Value;
        var summary = Glance();
        var text = summary.Services.Values.All(state => state == Availability.Available) ? null : summary.ToString();
        _outage = new(text, Environment.TickCount64 + OutageLifetimeMs);
        return text;
    }

    private ExaminedNode[] Detected(ExaminedNode[] reported) =>
    [
        .. Reachable.Serving().OrderBy(node => node.Value.Name, StringComparer.Ordinal).Select(node =>
            Array.Find(reported, each => each.Answers && each.Disk == node.Key) ?? new ExaminedNode(node.Value.Name, node.Key, Answers: true, Report: null)),
    ];

    private Assessment Assess(ExaminedNode[] nodes, HealthProbe? probe)
    {
        var (state, configuration, bucket) = (_cluster.State, replicas.View.Configuration, settings.Buckets[""]);
        var silent = nodes.Where(node => !node.Answers).Select(node => node.Name).ToHashSet(StringComparer.Ordinal);
        var members =
            from member in state.Members
            let name = NameOf(member)
            let answers = Reachable.IsReachable(member.Address) && !silent.Contains(name)
            select new SeenNode(
                name, answers ? member.Status.ToString().ToLowerInvariant() : SeenNode.Unreachable, IsSuspected: state.Unreachable.Contains(member));
        var findings = ClusterChecks.Of(nodes, configuration, quorum.Ring.Members, bucket, settings.MaxClockSkew);
        var up = state.Members.Count(member => member.Status is Akka.Cluster.MemberStatus.Up);
        var stalls = shards.Regions.Where(region => region.IsStalled).Select(region => region.Finding(up, _cluster.Settings.MinNrOfMembers));
        return new Assessment(local.Name, [.. members], nodes, configuration, [.. findings, .. stalls, .. ShardHealth.CheckRole(_cluster)])
        {
            Bucket = bucket,
            Probe = probe,
            HasCutLinks = local.HasCutLinks(),
            StartCommand = local.StartCommand,
            State = LifecycleBoard.Get(system).Status.Name,
            HasLoadedCrdts = DurableDataGate.Get(system).Away.IsCompleted,
        };
    }

    private static string NameOf(Akka.Cluster.Member member) => MemberNames.FromRole(member) ?? MemberNames.FromAddress(member.Address);

    private sealed record Cached<T>(T Value, long Until)
    {
        public bool IsFresh => Environment.TickCount64 < Until;
    }

    private async Task<ExaminedNode> ExamineAsync(NodeDescription node)
    {
        var sentAt = clock.GetUtcNow().ToUnixTimeMilliseconds();
        var report = await _survey.AskAsync<HealthReporter.Report>(node, HealthReporter.Ask.Instance, AnswerTimeout);
        return new ExaminedNode(node.Name, ReplicaNodes.IdOf(node), Answers: report is not null, report)
        {
            ClockOffset = report is null ? default
                : (report.AnsweredAt - clock.GetUtcNow().ToUnixTimeMilliseconds(), report.AskedAt - sentAt),
        };
    }
}
