using ActorDist.Lab.Cloud;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Soak;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using Checked = ActorDist.Verification.Judgements.Verdict;
using RunCoverage = ActorDist.Verification.Judgements.RunCoverage;

namespace ActorDist.SimulationHost;

/// <summary>One run: bootstrap, the soak's workloads under the plan's faults, recovery, final reads and the checkers.</summary>
internal sealed class Scenario
{
    private const string Claim = "No acknowledged operation is lost, repeated or reordered, and the cluster serves again after the faults end.";

    private static readonly TimeSpan RecoveryTimeout = Operator.RecoveryTimeout;
    private static readonly TimeSpan BootstrapTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ObserveInterval = TimeSpan.FromSeconds(1);

    private readonly RunRecorder _run = new(new DemoTimeline(silent: true));
    private readonly ClusterHome _home = new(Machine.Current.Disk.Root);
    private readonly DateTimeOffset _began = DateTimeOffset.UtcNow;
    private readonly ClusterPlan _plan;
    private readonly string _folder;
    private readonly List<SimulatedNode> _nodes;
    private readonly Operator _operator;
    private readonly BackupOperator _backups;
    private readonly List<(string Name, ISoakWorkload Clients)> _workloads;

    public Scenario(ClusterPlan plan, string folder, MachineLog log, int portOffset)
    {
        (_plan, _folder) = (plan, folder);
        var cluster = ClusterSpec.Of(plan.Nodes, plan.Profile, freePorts: false, plan.Settings);
        var nodes = cluster.Nodes.Select(node => node with { HttpPort = node.HttpPort + portOffset, Http2Port = node.Http2Port + portOffset });
        // The workloads take their addresses from a cluster home. Nothing is started through it.
        _home.Save(cluster with { Nodes = [.. nodes], Cloud = new CloudSpec(CloudSpec.DefaultPort + portOffset, CloudSpec.UsualBuildTime) });
        _nodes = [.. _home.Spec.Nodes.Select(node => new SimulatedNode(node, _home.Spec, plan))];
        _operator = new Operator(_nodes, log);
        _backups = new BackupOperator(_nodes, _operator, _run);
        var place = new WorkloadPlace(_home.Nodes, _home.Cloud, _run, "", plan.Seed)
        {
            Think = plan.Think is { } seconds ? TimeSpan.FromSeconds(seconds) : null,
            HotKeys = plan.HotKeys,
            RetryFor = plan.ShortRetention ? LeakCheck.RetryFor : WorkloadPlace.Convergence,
        };
        _workloads = [.. plan.Workloads.Select(name => (name, SoakWorkloads.All[name](place with { Name = name })))];
    }

    public async Task<ClusterOutcome> RunAsync(bool reportIfHeld)
    {
        Console.WriteLine($"SEED {_plan.Seed}");
        var cloud = new Machine(CloudSpec.Name);
        cloud.Start(RunCloudAsync);
        var exercise = ExerciseAsync();
        // Supervisors and observers end only by throwing.
        await await Task.WhenAny([exercise, .. _nodes.Select(node => node.SuperviseAsync()), .. _nodes.Select(ObserveAsync)]);
        var (problem, traceHash) = (await exercise, Trace.Hash);

        _run.Phase(RunRecorder.Judging);
        _nodes.ForEach(node => node.HeldDown++);
        _nodes.ForEach(node => node.Machine.Kill());
        cloud.Kill();
        var results = _workloads.ConvertAll(each => WorkloadResult.Of(each.Name, each.Clients, _run));
        var (verdict, reason) = Decide(results, problem);
        return new ClusterOutcome(_plan.Seed, verdict, reason)
        {
            TraceHash = traceHash,
            Operations = results.Sum(each => each.Operations.Count),
            Faults = _run.Faults.Count(fault => fault.Evidence.Count > 0),
            Report = reportIfHeld || verdict != Verdict.Held ? WriteReport(results, verdict, reason) : null,
        };
    }

    private string WriteReport(List<WorkloadResult> results, Verdict verdict, string? reason)
    {
        var report = new RunFolder(_folder);
        report.Write(
            new RunRecord(
                "simulate cluster", Claim, "simulated", _plan.Seed, ClusterPlan.ReplayCommand(Path.Combine(_folder, ClusterOutcome.PlanFile)), _began,
                [.. _nodes.Select(node => node.Name)], _plan.Settings, verdict, reason,
                results.ToDictionary(each => $"operations of {each.Name}", each => (long)each.Operations.Count, StringComparer.Ordinal),
                _run.Events, _run.Phases, _run.Faults, Availability: [])
            {
                Marks = _run.Timeline.After(0),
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

    /// <summary>Returns what kept the run from reaching its end, or null.</summary>
    private async Task<(Verdict, string)?> ExerciseAsync()
    {
        if (await _operator.RepairAsync(BootstrapTimeout, addReplicas: !_plan.GrowsFromOne) is { } notStarted)
            return (Verdict.Unknown, $"bootstrap: {notStarted}");
        try
        {
            await Task.WhenAll(_workloads.Select(each => each.Clients.StartAsync(CancellationToken.None))).WaitAsync(RecoveryTimeout);
            using var stop = new CancellationTokenSource();
            var working = Task.WhenAll(_workloads.Select(each => each.Clients.RunAsync(stop.Token)));

            _run.Phase("faults");
            await new FaultInjector(_nodes, _operator, _backups, _run).RunAsync(_plan);

            _run.Phase("recovery");
            var stuck = await _operator.RepairAsync(RecoveryTimeout) ?? await UnansweredAsync();
            await stop.CancelAsync();
            if (stuck is null)
            {
                await working.WaitAsync(RecoveryTimeout, CancellationToken.None);
                // A node that was downed during the last fault may have learned of it only now.
                stuck = await _operator.RepairAsync(RecoveryTimeout);
            }

            if (stuck is not null)
                return (Verdict.Violated, $"liveness: {RecoveryTimeout.TotalSeconds:0} s after the last fault, {stuck}");

            _run.Phase("final reads");
            await Task.WhenAll(_workloads.Select(each => each.Clients.FinishAsync(CancellationToken.None))).WaitAsync(RecoveryTimeout, CancellationToken.None);
            return (await ReplicaCheck.RunAsync(_nodes) ?? await CheckLeaksAsync() ?? await CheckBackupAsync()) is { } violation ? (Verdict.Violated, violation) : null;
        }
        catch (Exception e) when (e is HttpRequestException or ClusterException or TimeoutException)
        {
            return (Verdict.Unknown, $"{_run.CurrentPhase}: the run could not finish: {e.Message}");
        }
    }

    private async Task<string?> CheckLeaksAsync()
    {
        if (!_plan.ShortRetention)
            return null;
        _run.Phase("retention");
        return await new LeakCheck(_nodes, _operator).RunAsync() is { } leak ? $"leak: {leak}" : null;
    }

    private async Task<string?> CheckBackupAsync()
    {
        if (_backups.Began is not { } began || !_plan.Faults.Any(fault => fault.Kind == ClusterFault.Backup))
            return null;
        _run.Phase("restore");
        if (!await _backups.RebuildAsync())
            return "restore: a healthy new cluster could not restore the backup. See nodes.log";
        var violations = await Task.WhenAll(_workloads.Select(each => each.Clients.CheckRestoredAsync(began)));
        return violations.OfType<string>().Select(violation => $"restore: {violation}").FirstOrDefault();
    }

    /// <summary>Waits until each kind of operation has succeeded again. Returns one that has not, or null.</summary>
    private async Task<string?> UnansweredAsync()
    {
        var before = _workloads.SelectMany(each => each.Clients.Kinds, (each, kind) => (each.Name, each.Clients, Kind: kind, Count: each.Clients.AnsweredOf(kind))).ToList();
        var unanswered = before.Where(each => each.Clients.AnsweredOf(each.Kind) == each.Count).Select(each => $"no {each.Kind} of {each.Name} has succeeded");
        await Polling.UntilAsync(_ => Task.FromResult(!unanswered.Any()), RecoveryTimeout, Interval, CancellationToken.None);
        return unanswered.FirstOrDefault();
    }

    private (Verdict Verdict, string? Reason) Decide(List<WorkloadResult> results, (Verdict, string)? problem)
    {
        var worst = new RunCoverage().Faults(_run.Faults)
            .Apply(results.SelectMany(each => each.Judgements, (each, judgement) => judgement with { Sentence = $"{each.Name}: {judgement.Sentence}" }));
        if (worst.Verdict == Checked.Violated)
            return (Verdict.Violated, worst.Sentence);
        if (_nodes.Find(node => node.Crash is not null) is { Crash: { } crash } crashed)
            return (Verdict.Violated, $"crash: {crashed.Name} ended with an unhandled {crash.GetType().Name}: {crash.Message}");
        if (problem is not null)
            return problem.Value;
        return worst.Verdict == Checked.Held ? (Verdict.Held, null) : (Verdict.Unknown, worst.Sentence);
    }
}
