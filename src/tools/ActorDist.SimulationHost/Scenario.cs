using ActorDist.Core;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.Cloud;
using ActorDist.Node.Logging;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Workloads;
using ActorDist.NodeVerification.Workloads.Groups;
using ActorDist.NodeVerification.Workloads.Scripted;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;
using ActorDist.SimulationHost.Checks;
using ActorDist.SimulationHost.Checks.Failover;
using ActorDist.SimulationHost.Faults;
using ActorDist.Testbed.Processes;
using Checked = ActorDist.Verification.Judgements.Verdict;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.SimulationHost;

/// <summary>One run: bootstrap, the soak's workloads under the plan's faults, and the checks that need simulated machines.</summary>
internal sealed class Scenario
{
    private const string Claim = "No acknowledged operation is lost, repeated or reordered, and the cluster serves again after the faults end.";

    private static readonly string[] OwnChecks =
    [
        "copies", "health", MajorityStaysRule.Check, MajorityAnswersRule.Check, SingleOwnerRule.Check, Expectation.Check, "minority",
        ReturnRule.Check, OutsiderProbe.Check,
    ];

    private static readonly TimeSpan BootstrapTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ObserveInterval = TimeSpan.FromSeconds(2);

    private readonly RunRecorder _run = new(new DemoTimeline(silent: true));
    private readonly ClusterHome _home = new(Machine.Current.Disk.Root);
    private readonly DateTimeOffset _began = DateTimeOffset.UtcNow;
    private readonly CheckCounts _checks =
        new([.. SoakWorkloads.Names, .. GroupLifecycle.Checks, .. TrackedObject.Checks, RestoredWorkload.Check, .. OwnChecks]);
    private readonly ClusterPlan _plan;
    private readonly string _folder;
    private readonly List<SimulatedNode> _nodes;
    private readonly Operator _operator;
    private readonly BackupOperator _backups;
    private readonly NodeMonitor _monitor;
    private readonly FaultInjector _faults;
    private readonly WorkloadPlace _place;
    private readonly DiskAudit _disks;
    private readonly WorkloadRun _runner;
    private readonly List<(string Name, ISoakWorkload Clients)> _workloads;
    private readonly BranchCounts _branches = new();
    private List<WorkloadResult>? _results;
    private MessageCounts? _messages;
    private Verification.Judgements.Judgement? _worst;

    public Scenario(ClusterPlan plan, string folder, MachineLog log)
    {
        var windows = new FaultWindows(() => _run.Now) { Replicas = plan.Replicas, HasExactClocks = true, Checks = _checks };
        (_plan, _folder, _monitor) = (plan, folder, new NodeMonitor(_run, _home, windows));
        if (plan.Settings.Contains("actordist.storage.keep-free=0", StringComparer.Ordinal))
            _ = windows.Begin(Exemption.NoReserve);
        NodeLog.ErrorSink = _monitor;
        BranchProbe.Listener = _branches.Add;
        if (plan.TinyLimit is { } limit)
            TinyLimits.ApplyShared(limit);
        var cluster = ClusterSpec.Of(plan.Nodes, plan.Profile, freePorts: false, plan.Settings);
        // The workloads take their addresses from a cluster home. Nothing is started through it.
        _home.Save(cluster with { Cloud = new CloudSpec(CloudSpec.DefaultPort, CloudSpec.UsualBuildTime) });
        _nodes = [.. _home.Spec.Nodes.Select(node => new SimulatedNode(node, _home.Spec, plan, _monitor, log))];
        _monitor.Failover = new FailoverMonitor(plan, _nodes, _run, _monitor);
        _operator = new Operator(_nodes, log);
        _place = new WorkloadPlace(_home.Nodes, _home.Cloud, _run, "", plan.Seed)
        {
            Pace = usual => _faults!.Pause(usual),
            Faults = windows,
            RegisterClients = plan.RegisterClients,
            HotKeys = plan.HotKeys,
            Disks = new QuorumDisks(_nodes.FindAll(node => !node.IsSpare)),
            // The leak check requires an idle cluster, and a group's schedules would keep writing.
            KeepsGroups = !plan.ShortRetention && (plan.RecoverFrom is not null || plan.Faults.Any(each => each.Nemesis.Name is "backup")),
            RetryFor = plan.ShortRetention ? LeakCheck.RetryFor : WorkloadPlace.Convergence,
            ExpiresKeys = plan.ShortRetention,
        };
        _disks = new DiskAudit(_place, _nodes) { ReadsObjects = !plan.HasAntiEntropy };
        _backups = new BackupOperator(_place, _nodes, _disks);
        _faults = new FaultInjector(plan, _nodes, _operator, _backups, _place) { Alongside = _monitor.Failover.CheckExpectationsAsync };
        _workloads = [.. SoakWorkloads.Create(plan.Workloads, _place), (DiskAudit.Name, _disks)];
        _runner = new WorkloadRun(_faults, _workloads, _run, Console.WriteLine);
    }

    public async Task<ClusterOutcome> RunAsync()
    {
        Console.WriteLine($"SEED {_plan.Seed}");
        var cloud = new Machine(CloudSpec.Name);
        cloud.Start(RunCloudAsync);
        var exercise = ExerciseAsync();
        var alarm = Polling.UntilAsync(_ => Task.FromResult(EarlyViolation() is not null), TimeSpan.MaxValue, Interval, CancellationToken.None);
        // Supervisors and observers end only by throwing.
        await await Task.WhenAny(
        [
            exercise, alarm, .. _nodes.Select(node => node.SuperviseAsync()), .. _nodes.Select(ObserveAsync),
            MessageSampler.RunAsync(_nodes, _run), _monitor.Failover.RunAsync(),
        ]);
        var ((verdict, reason), traceHash) = (EarlyViolation() is { } early ? (Verdict.Violated, early) : await exercise, Trace.Hash);

        _nodes.ForEach(node => node.HeldDown++);
        _nodes.ForEach(node => node.Machine.Kill());
        cloud.Kill();
        if (_monitor.RejectedSettings is { } rejection)
            return ClusterOutcome.Invalid(_plan.Seed, rejection);
        var results = _results ?? _runner.Judge();
        var timeline = new FailureTimeline(_nodes, _run.Faults, results);
        reason = reason is null ? null : timeline.InSeconds(reason);
        var reports = _plan.Bug is null;
        if (reports)
            await File.WriteAllLinesAsync(Path.Combine(_folder, FailureTimeline.FileName), timeline.All);
        ReleaseDisks(keep: reports && verdict != Verdict.Held);
        return new ClusterOutcome(_plan.Seed, verdict, reason)
        {
            TraceHash = traceHash,
            Checks = _checks.All,
            Messages = _messages,
            Operations = results.Sum(each => each.Operations.Count),
            Faults = _run.Faults.Count(fault => fault.Evidence.Count > 0),
            Probes = _branches.ByName,
            Timeline = verdict == Verdict.Held ? [] : [.. timeline.Around(_worst)],
            Report = reports ? WriteReport(results, verdict, reason) : null,
        };
    }

    private string? EarlyViolation()
    {
        if (_monitor.Violation is not null || _workloads.Find(each => each.Clients.HasFailed) is not (var name, { } clients))
            return _monitor.Violation;
        _worst = clients.Judge().First();
        return $"{name}: {_worst.Sentence}";
    }

    private void ReleaseDisks(bool keep)
    {
        var kept = Path.Combine(_folder, "disks");
        if (Directory.Exists(kept))
            Directory.Delete(kept, recursive: true);
        foreach (var machine in _nodes.Where(_ => keep).Select(node => node.Machine))
        {
            machine.Disk.Remount();
            Folders.Copy(machine.Disk.Root, Path.Combine(kept, machine.Name));
        }
    }

    private string WriteReport(List<WorkloadResult> results, Verdict verdict, string? reason)
    {
        var report = new RunFolder(_folder);
        report.Write(
            new RunRecord(
                _plan.Mutant is null ? "simulate cluster" : $"simulate cluster with the mutant {_plan.Mutant}",
                Claim, "simulated", _plan.Seed, ClusterPlan.ReplayCommand(Path.Combine(_folder, ClusterOutcome.PlanFile)), _began,
                [.. _nodes.Select(node => node.Name)], _plan.Settings, verdict, reason,
                results.ToDictionary(each => $"operations of {each.Name}", each => (long)each.Operations.Count, StringComparer.Ordinal),
                _run.Events, _run.Phases, _run.Faults, Availability: [])
            {
                Marks = _run.Timeline.After(0),
                Summary = $"No violation was found in {results.Sum(each => each.Operations.Count)} operations on {_nodes.Count} nodes under {_run.Faults.Count} faults.",
            },
            [.. results.Select(each => each.History!)]);
        return report.Report;
    }

    private async Task RunCloudAsync()
    {
        var options = new CloudOptions(
            _home.Spec.Cloud!.Port, Path.Combine(Machine.Current.Disk.Root, "cloud.db"), TimeSpan.FromMilliseconds(200), CloudOptions.UsualQuota);
        await using var cloud = await CloudHost.StartAsync(options, TimeProvider.System, CancellationToken.None);
        await cloud.WaitAsync(CancellationToken.None);
    }

    /// <summary>Records a node's state and its view of the members for the report's player.</summary>
    private async Task ObserveAsync(SimulatedNode node)
    {
        for (var timeline = _run.Timeline; ; await Task.Delay(ObserveInterval, CancellationToken.None))
        {
            timeline.Add(new Mark(timeline.Now, MarkKind.Process, node.Name, Text: node.Machine.IsRunning ? "up" : "dead"));
            var members = new Uri(node.Spec.Http, "cluster/members");
            if (!node.Machine.IsRunning)
                continue;
            if (await NodeHttp.SendAsync(HttpMethod.Get, members, body: null, ObserveInterval, CancellationToken.None) is { IsDone: true } reply)
                timeline.Sees(node.Name, reply.Read<MembersView>(members), _nodes.Select(each => each.Name));
        }
    }

    private async Task<(Verdict Verdict, string? Reason)> ExerciseAsync()
    {
        // Spares join after the bootstrap, or they could become replicas.
        var notStarted = await _operator.RepairAsync(BootstrapTimeout, addReplicas: !_plan.GrowsFromOne);
        _nodes.ForEach(node => node.IsInService = true);
        if ((notStarted ?? await _operator.RepairAsync(BootstrapTimeout, addReplicas: false)) is { } problem)
            return (Verdict.Violated, $"bootstrap: {problem}");

        if (_plan.CountsMessages)
            _messages = await new MessageCounter(_nodes).RunAsync();
        await _runner.RunAsync(CancellationToken.None);
        _results = _runner.Judge();
        _results.ForEach(each => _checks.Add(each.Name, isWaived: each.Judgements.Any(one => one.Verdict == Checked.Unknown)));
        _worst = Worst();
        if (_worst.Verdict == Checked.Violated)
            return (Verdict.Violated, _worst.Sentence);
        if ((_runner.Stuck ?? _runner.Trouble ?? UnfinishedScaling()) is { } stuck)
            return (Verdict.Violated, $"liveness: {stuck}");

        try
        {
            if (await CheckClusterAsync() is { } violation)
                return (Verdict.Violated, violation);
        }
        catch (Exception e) when (e is HttpRequestException or ClusterException)
        {
            return (Verdict.Violated, $"liveness: in the {_run.CurrentPhase} check, {e.Message}");
        }

        if (_checks.UndecidedAfterRestore is { } undecided)
            return (Verdict.Unknown, $"restore: {undecided}");

        // The final checks inject faults too, and those must have had an effect.
        var final = Worst();
        if (final.Verdict != Checked.Held)
            return (Verdict.Unknown, final.Sentence);

        return _branches.FindMissed(_plan.Reaches) is { } missed ? (Verdict.Unknown, missed) : (Verdict.Held, null);

        Verification.Judgements.Judgement Worst() => new RunCoverage().Faults(_run.Faults)
            .Apply(_results.SelectMany(each => each.Judgements, (each, judgement) => judgement with { Sentence = $"{each.Name}: {judgement.Sentence}" }));
    }

    /// <summary>
    /// Describes a scaling audit that is undecided because a group or the cloud was late, or returns null. That counts as a failure,
    /// because a busy machine cannot cause it in virtual time.
    /// </summary>
    private string? UnfinishedScaling()
    {
        const double LongFaults = 30;
        var (from, to) = ((long)((_runner.FaultTime.From + LongFaults) * 1e9), (long)(_runner.FaultTime.To * 1e9));
        return Undecided("requests")
            ?? (Undecided("groups") is { } late && !(from <= to && _place.Faults.Waives(Exemption.LateGroup, from, to)) ? late : null);

        string? Undecided(string workload) => _results!.Where(each => workload.Equals(each.Name, StringComparison.Ordinal))
            .SelectMany(each => each.Judgements)
            .FirstOrDefault(each => each is { Verdict: Checked.Unknown, Property: "exactly-once" or "as-asked" })?.Sentence;
    }

    /// <summary>The checks after the final reads. Returns the first violation, or null.</summary>
    private async Task<string?> CheckClusterAsync()
    {
        var replicas = _nodes.FindAll(node => !node.IsSpare);
        var disaster = new DisasterCheck(_nodes, _operator, _disks, _place, _workloads);
        (string Phase, bool Applies, Func<Task<string?>> Run)[] checks =
        [
            ("hints", !_plan.HasAntiEntropy, () => HintCheck.RunAsync(replicas, _disks, _faults)),
            ("anti-entropy", _plan.HasAntiEntropy && _plan.Runs("quorum-siblings"), () => AntiEntropyCheck.RunAsync(replicas[0], _disks)),
            ("causality", _plan.Runs("op-crdts"), () => new CausalityCheck("op-set").RunAsync(replicas, _faults)),
            ("causality", _plan.Runs("akka-crdts"), () => new CausalityCheck("orset").RunAsync(replicas, _faults)),
            (ClientRecoveryCheck.Name, _plan.Runs("client"), () => new ClientRecoveryCheck(replicas[^1], _faults).RunAsync()),
            ("blackout", _plan.EndsWithBlackout, () => BlackoutCheck.RunAsync(_nodes, _disks, _faults)),
            ("outage", _plan.Outage is not null, () => new OutageCheck(_plan.Outage!, _nodes, _disks, _run, _checks).RunAsync(_faults)),
            ("replicas", true, () => ReplicaCheck.RunAsync(replicas)),
            ("owners", true, _monitor.Failover.AwaitEvenSpreadAsync),
            ("retention", _plan.ShortRetention, async () => await new LeakCheck(replicas, _faults).RunAsync() is { } leak ? $"leak: {leak}" : null),
            ("recover", _plan.RecoverFrom is not null, () => disaster.RecoverAsync(_nodes[NodeSpec.NumberOf(_plan.RecoverFrom!) - 1])),
            ("restore", _backups.Point is not null && _plan.Faults.Any(fault => fault.Nemesis.Name is "backup"), () => disaster.RestoreAsync(_backups)),
        ];
        Array.ForEach(checks, check => _checks.Add(check.Phase, new CheckCounts.Count(check.Applies ? 1 : 0, Waived: 0)));
        foreach (var check in checks.Where(each => each.Applies))
        {
            _run.Phase(check.Phase);
            using var window = check.Phase is "recover" or "restore" ? _place.Faults.Begin(Exemption.Disaster) : null;
            Console.WriteLine($"checking: {check.Phase}");
            if (await check.Run() is { } violation)
                return violation;
        }

        return null;
    }
}
