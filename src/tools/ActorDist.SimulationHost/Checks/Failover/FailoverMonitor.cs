using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Workloads;
using ActorDist.SimulationHost.Faults;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Feeds samples of the cluster to the failover rules, and reports their violations.</summary>
internal sealed class FailoverMonitor
{
    private const double IntervalSeconds = 0.1;

    private static readonly string[] TimeoutSettings =
    [
        "akka.cluster.failure-detector", "akka.cluster.split-brain-resolver", "akka.cluster.down-removal-margin",
        "akka.cluster.downing-provider-class", "akka.cluster.gossip-interval", "akka.cluster.leader-actions-interval", "actordist.takeover",
    ];

    private static readonly Exemption[] ReturnWaivers = [Exemption.NoDeadlines, Exemption.ReplicaChange, Exemption.SlowDisk];

    private readonly ConnectionHistory _history = new();
    private readonly List<string> _exited = [];

    /// <summary>The processes whose actor system is ending by itself. That is wrong if the node has stayed in the majority.</summary>
    private readonly Dictionary<(string Node, int Start), (bool IsDowned, bool IsWrong)> _stops = [];

    private readonly ReturnRule _returns = new();
    private readonly ClusterPlan _plan;
    private readonly IReadOnlyList<SimulatedNode> _nodes;
    private readonly RunRecorder _run;
    private readonly NodeMonitor _monitor;
    private readonly ClusterSampler _sampler;
    private readonly MajorityStaysRule _stays;
    private readonly LastMajorityRule _lastMajority;
    private SingleOwnerRule _owners;
    private ClusterSample? _latest;
    private List<string> _withReplicas = [];
    private string _majorities = "";
    private double? _shardDeadline;

    public FailoverMonitor(ClusterPlan plan, IReadOnlyList<SimulatedNode> nodes, RunRecorder run, NodeMonitor monitor)
    {
        _plan = plan;
        _nodes = nodes;
        _run = run;
        _monitor = monitor;
        _sampler = new ClusterSampler(nodes);
        _stays = MajorityStaysRule.Of(plan.Profile);
        _lastMajority = new LastMajorityRule(_history);
        _owners = new SingleOwnerRule(_history);
        var hasOtherTimeouts = plan.Profile is "stage"
            || plan.Settings.Any(setting => TimeoutSettings.Any(prefix => setting.StartsWith(prefix, StringComparison.Ordinal)));
        if (hasOtherTimeouts)
            _ = monitor.Faults.Begin(Exemption.OtherTimeouts);
    }

    private double Now => _run.Now / 1e9;

    /// <summary>Runs until the simulation ends.</summary>
    public async Task RunAsync()
    {
        var answers = new MajorityAnswersRule(_history);
        var probes = _nodes.Select(node => new ProbeClient(node, answers, _run, _monitor).RunAsync());
        var outsiders = _nodes.Select(node => new OutsiderProbe(node, answers, _run, _monitor).RunAsync());
        await await Task.WhenAny([SampleAsync(), .. probes, .. outsiders]);
    }

    /// <summary>Checks each expectation of the plan at its time. Call it when the workloads start.</summary>
    public Task CheckExpectationsAsync() => Task.WhenAll(_plan.Expect.Select(async expectation =>
    {
        await MachineFaults.SleepAsync(expectation.At);
        _monitor.Checks.Add(Expectation.Check);
        if (expectation.Problem(_sampler.Take(Now), _sampler.Shards, _exited) is { } problem)
            _monitor.Report(Expectation.Check, problem);
    }));

    /// <summary>Waits for the shards of the repaired cluster to spread. Returns the violation, or null.</summary>
    public async Task<string?> AwaitEvenSpreadAsync()
    {
        var bound = TimeSpan.FromSeconds(SingleOwnerRule.BoundSeconds);
        if (await Polling.UntilAsync(() => Problem() is null, bound, CancellationToken.None))
            return await FindSilentOwnerAsync();
        return $"{SingleOwnerRule.Check}: {SingleOwnerRule.BoundSeconds} s after the repair, {Problem()}";

        string? Problem() => EvenSpreadRule.Problem(_sampler.Take(Now), _sampler.Shards);
    }

    /// <summary>Judges a shutdown when it begins, because its own duration must not count as an absence from the majority.</summary>
    public void NoteStop(SimulatedNode node, bool isDowned)
    {
        if (node.IsTerminating)
            return;

        var earlierExits = _exited.Count(node.Name.Equals);
        var isExpected = _plan.Expect.Any(each => each.Exited?.Count(node.Name.Equals) > earlierExits);
        var hasCause = _stays.MayExit(node.Name) || _latest?.IsInSplitMinority(node.Name) is true;
        var mayStop = isExpected || (!_lastMajority.NoteExit(node.Name) && hasCause);
        var isReplica =
            _latest?.Nodes.Any(each => node.Name.Equals(each.Name, StringComparison.Ordinal) && _latest.IsReplica(each)) is true;

        // A node without data may rightly give up a failed join, or a cluster of its own.
        var wasWithReplicas = _withReplicas.Contains(node.Name, StringComparer.Ordinal);
        _stops[(node.Name, node.Starts)] = (isDowned, IsWrong: !mayStop && (isReplica || (isDowned && wasWithReplicas)));
    }

    /// <summary>Checks a node that starts an actor system. If its process has had one before, that one has now ended.</summary>
    public void NoteStart(SimulatedNode node)
    {
        if (!_stops.Remove((node.Name, node.Starts), out var stop))
            return;

        if (stop.IsDowned)
        {
            _exited.Add(node.Name);
            _monitor.Faults.Begin(Exemption.Downed, node.Name).Dispose();
        }

        if (stop.IsWrong && !_monitor.Faults.Waives(Exemption.FailedStorage, node.Name))
            _monitor.Report(MajorityStaysRule.Check, node.Name, "stayed in the majority, but restarted itself");
    }

    /// <summary>A submission would bypass broken routing. A lookup must reach the owner.</summary>
    private async Task<string?> FindSilentOwnerAsync()
    {
        const int LookupsPerNode = 8;
        foreach (var node in _nodes)
        {
            foreach (var id in Enumerable.Range(0, LookupsPerNode).Select(number => $"lookup-{node.Name}-{number}"))
            {
                if (!await node.Client.OwnerAnswersAsync(id, TimeSpan.FromSeconds(SingleOwnerRule.BoundSeconds), CancellationToken.None))
                    return $"{SingleOwnerRule.Check}: after the repair, {node.Name} does not reach the owner of {id}";
            }
        }

        return null;
    }

    private async Task SampleAsync()
    {
        while (true)
        {
            await MachineFaults.SleepAsync(IntervalSeconds);
            var sample = _sampler.Take(Now);
            _latest = sample;
            _history.Observe(sample);
            _stays.Observe(sample);
            _lastMajority.Observe(sample);
            NoteMajorities(sample);
            CheckReturns(sample);
            CheckOwners(sample);
        }
    }

    private void NoteMajorities(ClusterSample sample)
    {
        var majorities = sample.Majorities(sample.AreLinked);
        var text = string.Join(" or ", majorities.Select(majority => string.Join(", ", majority.Select(node => node.Name))));
        if (string.Equals(text, _majorities, StringComparison.Ordinal))
            return;

        _majorities = text;
        Console.WriteLine($"connected majority: {(majorities.Count > 0 ? text : "none")}");
        var isFailover = majorities.Exists(majority => majority.Count < _plan.Replicas);
        _shardDeadline = isFailover ? sample.At + SingleOwnerRule.BoundSeconds : null;
    }

    private void CheckReturns(ClusterSample sample)
    {
        var processes = _sampler.Processes();
        var running = _nodes.Where(node => node.Machine.IsRunning).ToList();
        _withReplicas = [.. processes.Where(process => sample.IsMajority(SeenBy(process))).Select(process => process.Name)];
        var hasFault = sample.BrokenLinks.Count > 0 || sample.Stalled.Count > 0 || running.Exists(node => node.IsTerminating);
        var hasMajority = 2 * running.Count(node => !node.IsSpare) > _plan.Replicas;
        var hasDeadMember = sample.Members.Except(running.Select(node => node.Name), StringComparer.Ordinal).Any();
        var isCalm = hasMajority && !hasFault && !hasDeadMember && !Array.Exists(ReturnWaivers, each => _monitor.Faults.Waives(each));

        var returns = _returns.Returns;
        if (_returns.Observe(sample.At, isCalm, processes) is { } violation)
            _monitor.Report(ReturnRule.Check, violation);
        if (_returns.Returns > returns)
            _monitor.Checks.Add(ReturnRule.Check);

        List<NodeSample> SeenBy(RunningProcess process) =>
            [.. sample.Nodes.IntersectBy(process.SeesUp, node => node.Name, StringComparer.Ordinal)];
    }

    private void CheckOwners(ClusterSample sample)
    {
        // A waiver restarts the rule's timers.
        var isWaived = _monitor.Faults.Waives(Exemption.NoDeadlines);
        if (isWaived)
            _owners = new SingleOwnerRule(_history);
        else if (_owners.Observe(sample, _sampler.Shards) is { } violation)
            _monitor.Report(SingleOwnerRule.Check, violation);

        // Count the failovers that lasted until the bound. A count of samples would hide that none did.
        if (sample.At > _shardDeadline)
        {
            _monitor.Checks.Add(SingleOwnerRule.Check, isWaived);
            _shardDeadline = null;
        }
    }
}
