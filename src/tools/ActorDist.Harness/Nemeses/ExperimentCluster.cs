using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses.Clocks;
using ActorDist.Harness.Nemeses.Links;
using ActorDist.Harness.Nemeses.Nodes;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.Harness.Nemeses;

/// <summary>Gives an experiment access to its nodes, fault injection and event log.</summary>
internal sealed class ExperimentCluster(ClusterHome home, ILinks links, RunRecorder run, int seed)
{
    /// <summary>The timeout for the cluster to reach an expected state.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>Disables downing and self-shutdown, so that both sides of a partition run until the experiment heals it.</summary>
    private static readonly string[] NobodyLeaves =
    [
        "akka.cluster.downing-provider-class=\"\"", "actordist.takeover.evidence=off", "actordist.takeover.early-minority.enabled=off",
    ];

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan EvidenceTimeout = TimeSpan.FromSeconds(20);
    private readonly FaultyCluster _faults = new(home, links, run);

    /// <summary>Describes a cluster on free ports that never downs a partitioned node.</summary>
    /// <param name="nodes">How many nodes.</param>
    /// <param name="settings">Overrides of the lab profile, each path=value.</param>
    public static ClusterSpec WhereNobodyLeaves(int nodes, params string[] settings) =>
        ClusterSpec.Of(nodes, "lab", freePorts: true, [.. NobodyLeaves, .. settings]);

    /// <summary>The run's recorder.</summary>
    public RunRecorder Run => run;

    /// <summary>The clients' random seed.</summary>
    public int Seed => seed;

    /// <summary>Its nodes.</summary>
    public IReadOnlyList<NodeProcess> Nodes => home.Nodes;

    /// <summary>The simulated cloud.</summary>
    /// <exception cref="ClusterException">The experiment's cluster has none.</exception>
    public CloudProcess Cloud => home.Cloud ?? throw new ClusterException("This experiment has no cloud.");

    /// <summary>Looks up a node by name.</summary>
    public NodeProcess Node(string name) => home.Node(name);

    /// <summary>The client of one node.</summary>
    public NodeClient Client(string node) => home.Node(node).Client;

    /// <summary>Records and prints an event.</summary>
    public void Say(string what, string detail) => run.Say(what, detail);

    /// <summary>The fault injector.</summary>
    internal FaultyCluster Faults => _faults;

    /// <summary>Kills a node with SIGKILL.</summary>
    public Task KillAsync(string name, CancellationToken cancellation) => _faults.BeginAsync(new KilledNode(name), cancellation);

    /// <summary>Starts or restarts a node and waits until it is ready.</summary>
    public async Task StartAsync(string name, CancellationToken cancellation)
    {
        await _faults.EndAsync(new KilledNode(name), cancellation);
        Say("started", name);
    }

    /// <summary>Kills all nodes and starts them on their disks, with more settings.</summary>
    public async Task RestartAllAsync(IEnumerable<string> settings, CancellationToken cancellation)
    {
        var control = new ClusterControl(home);
        await control.KillAllAsync();
        await control.StartAllAsync(home.Spec with { Settings = [.. home.Spec.Settings, .. settings] }, new Progress<string>(), cancellation);
        run.EveryFaultEnded();
        Say("restarted", "all nodes");
    }

    /// <summary>Launches a node with itself as the only seed node. Does not wait for readiness.</summary>
    public void StartByItself(string name)
    {
        var node = home.Node(name);
        node.Start(home.Spec, [node.Spec]);
        Say("started", $"{name}, as its own seed");
    }

    /// <summary>Launches a new node with the given seed node. Does not wait for readiness.</summary>
    public NodeProcess StartThrough(string name, NodeProcess seed)
    {
        new ClusterControl(home).Place(name);
        var node = home.Node(name);
        node.Start(home.Spec, [seed.Spec]);
        Say("started", $"{name}, through {seed.Name}");
        return node;
    }

    /// <summary>Sends SIGTERM and waits for the node to leave and exit.</summary>
    /// <exception cref="ClusterException">The node did not exit in time.</exception>
    public async Task LeaveAsync(string name, CancellationToken cancellation)
    {
        await Node(name).StopAsync(ClusterControl.LeaveTimeout, cancellation);
        Say("left", $"{name}, by SIGTERM");
    }

    /// <summary>Pauses a node with SIGSTOP for the given time.</summary>
    public async Task PauseAsync(string name, TimeSpan lasts, CancellationToken cancellation)
    {
        await _faults.BeginAsync(new PausedNode(name), cancellation);
        await Task.Delay(lasts, cancellation);
        await _faults.EndAsync(new PausedNode(name), cancellation);
    }

    /// <summary>Breaks links.</summary>
    public Task BreakAsync(LinkFault fault, string said, CancellationToken cancellation) =>
        _faults.BeginAsync(new BrokenLinks([fault], said), cancellation);

    /// <summary>Heals all links.</summary>
    public async Task HealAsync(CancellationToken cancellation)
    {
        await UntilLinkFaultShowsAsync(cancellation);
        var lost = await _faults.EndAsync(new BrokenLinks([], "links are broken"), cancellation);
        Say("healed", $"all links{(lost is null ? "" : "; " + lost)}");
    }

    /// <summary>
    /// Reports the run's coverage. Every fault must have had an effect. If the links are healed, every running node without an active fault
    /// must answer a read.
    /// </summary>
    public async Task<RunCoverage> CoverageAsync(CancellationToken cancellation)
    {
        await UntilLinkFaultShowsAsync(cancellation);
        var coverage = run.Faults.Count == 0 || run.IsBroken(BrokenLinks.AllLinks)
            ? new RunCoverage()
            : await NodeProbe.ReadAsync([.. Nodes.Where(node => node.State == NodeState.Running && !run.IsBroken(node.Name))], cancellation);
        return coverage.Faults(run.Faults);
    }

    /// <summary>A brief partition may end before any frame crosses it, so keep it until one has.</summary>
    private async Task UntilLinkFaultShowsAsync(CancellationToken cancellation)
    {
        string? lost = null;
        if (run.LacksEvidence(BrokenLinks.AllLinks))
            await Polling.UntilAsync(async token => (lost = await links.LookAsync(token)) is not null, EvidenceTimeout, Interval, cancellation);
        if (lost is not null)
            Observed("the links dropped or delayed traffic");
    }

    /// <summary>Skews a running node's clock by an offset such as -5s.</summary>
    /// <exception cref="ClusterException">The skew could not be applied.</exception>
    public Task SkewAsync(string name, string skew, CancellationToken cancellation) => _faults.BeginAsync(new WrongClock(name, skew), cancellation);

    /// <summary>The fault target name of a node's clock.</summary>
    public static string ClockOf(string name) => WrongClock.ClockOf(name);

    /// <summary>Records evidence that the active link fault, if any, had an effect.</summary>
    public void Observed(string evidence) => run.Observed(BrokenLinks.AllLinks, evidence);

    /// <summary>Waits until a node believes that it can reach exactly these other replicas.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    public async Task UntilReachesAsync(string node, IReadOnlyCollection<string> others, CancellationToken cancellation)
    {
        var what = $"{node} reaches only {Names.Of(others)}";
        await UntilAsync(
            async token =>
            {
                var placement = await Client(node).PlacementAsync("any/key", token);
                return placement.PreferenceList.Where(place => place.IsUp && !string.Equals(place.Node, node, StringComparison.Ordinal))
                    .Select(place => place.Node).ToHashSet(StringComparer.Ordinal).SetEquals(others);
            },
            what,
            cancellation);
        run.Observed(BrokenLinks.AllLinks, what);
    }

    /// <summary>Waits until the primaries agree on every key. Returns the number of keys that did not converge.</summary>
    public async Task<int> UntilWholeAsync(string node, IReadOnlyCollection<string> keys, CancellationToken cancellation)
    {
        var torn = keys.ToHashSet(StringComparer.Ordinal);
        await Polling.UntilAsync(
            async token =>
            {
                foreach (var key in torn.ToArray())
                {
                    if ((await Client(node).PlacementAsync(key, token)).IsWhole)
                        torn.Remove(key);
                }

                return torn.Count == 0;
            },
            Patience,
            Interval,
            cancellation);
        return torn.Count;
    }

    /// <summary>Waits until a condition holds.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    public static async Task UntilAsync(Func<CancellationToken, Task<bool>> condition, string what, CancellationToken cancellation)
    {
        if (!await Polling.UntilAsync(condition, Patience, Interval, cancellation))
            throw new ClusterException($"Timed out after {Patience.TotalSeconds:0} s waiting until {what}.");
    }
}
