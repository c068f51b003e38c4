using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation.Failover;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Workloads;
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

    private readonly ConnectionHistory _history = new();
    private readonly List<string> _exited = [];

    /// <summary>The processes that began to shut down although they had stayed in the majority.</summary>
    private readonly HashSet<(string Node, int Start)> _wrongStops = [];

    private readonly ClusterPlan _plan;
    private readonly IReadOnlyList<SimulatedNode> _nodes;
    private readonly RunRecorder _run;
    private readonly NodeMonitor _monitor;
    private readonly ClusterSampler _sampler;
    private readonly MajorityStaysRule _stays;
    private readonly LastMajorityRule _lastMajority;
    private SingleOwnerRule _owners;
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
        await await Task.WhenAny([SampleAsync(), .. probes]);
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
    public void NoteStop(SimulatedNode node)
    {
        var earlierExits = _exited.Count(node.Name.Equals);
        var isExpected = _plan.Expect.Any(each => each.Exited?.Count(node.Name.Equals) > earlierExits);
        if (isExpected || node.IsTerminating)
            return;

        var endsLastMajority = _lastMajority.NoteExit(node.Name);
        if (endsLastMajority || !_stays.MayExit(node.Name))
            _wrongStops.Add((node.Name, node.Starts));
    }

    /// <summary>Checks a node that has shut down although it was not asked to.</summary>
    public void CheckExit(SimulatedNode node, int code, string lastLine)
    {
        _exited.Add(node.Name);
        if (_wrongStops.Remove((node.Name, node.Starts)))
            _monitor.Report(MajorityStaysRule.Check, node.Name, $"stayed in the majority, but exited. Its log ends with: {lastLine}");

        // A supervisor may not restart a node that reports success.
        if ((byte)code != byte.MaxValue)
            _monitor.Report(MajorityStaysRule.Check, node.Name, $"was downed, but exited with code {code} instead of 255");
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
            _history.Observe(sample);
            _stays.Observe(sample);
            _lastMajority.Observe(sample);
            NoteMajorities(sample);
            CheckRestarts(sample);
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

    /// <summary>A replica that restarts inside its process stops voting just as if it had exited.</summary>
    private void CheckRestarts(ClusterSample sample)
    {
        foreach (var node in sample.Nodes)
        {
            var hasRestarted = _wrongStops.Remove((node.Name, node.Start));
            if (hasRestarted && sample.IsReplica(node) && !_monitor.Faults.Waives(Exemption.FailedStorage, node.Name))
                _monitor.Report(MajorityStaysRule.Check, node.Name, "stayed in the majority, but restarted itself");
        }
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
