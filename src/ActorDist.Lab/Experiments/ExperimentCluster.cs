using ActorDist.Lab.Experiments.Quorum;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Nemeses.Clocks;
using ActorDist.Lab.Nemeses.Links;
using ActorDist.Lab.Nemeses.Nodes;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;
using RunCoverage = ActorDist.Verification.Judgements.RunCoverage;

namespace ActorDist.Lab.Experiments;

/// <summary>The processes of an experiment, and what it says of them while it runs.</summary>
/// <param name="home">The cluster.</param>
/// <param name="links">What breaks the links between them.</param>
/// <param name="run">Keeps what happens, and shows it to people.</param>
/// <param name="seed">Seed of what clients do.</param>
internal sealed class ExperimentCluster(ClusterHome home, ILinks links, RunRecorder run, int seed)
{
    /// <summary>How long anything that the cluster does by itself may take.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>Nobody is downed and nobody ends itself: what is broken is mended by the experiment, which is about what both sides do until then.</summary>
    private static readonly string[] NobodyLeaves =
    [
        "akka.cluster.downing-provider-class=\"\"", "actordist.takeover.evidence=off", "actordist.takeover.early-minority.enabled=off",
    ];

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan EvidenceTimeout = TimeSpan.FromSeconds(20);
    private readonly FaultyCluster _faults = new(home, links, run);

    /// <summary>A cluster on free ports both sides of which stay members while links are broken.</summary>
    /// <param name="nodes">How many nodes.</param>
    /// <param name="settings">Settings over the lab's profile, path=value.</param>
    public static ClusterSpec WhereNobodyLeaves(int nodes, params string[] settings) =>
        ClusterSpec.Of(nodes, "lab", freePorts: true, [.. NobodyLeaves, .. settings]);

    /// <summary>What is kept of the run.</summary>
    public RunRecorder Run => run;

    /// <summary>Seed of what clients do.</summary>
    public int Seed => seed;

    /// <summary>Its nodes.</summary>
    public IReadOnlyList<NodeProcess> Nodes => home.Nodes;

    /// <summary>The simulated cloud.</summary>
    /// <exception cref="ClusterException">The experiment's cluster has none.</exception>
    public CloudProcess Cloud => home.Cloud ?? throw new ClusterException("This experiment has no cloud.");

    /// <summary>The node of a name.</summary>
    public NodeProcess Node(string name) => home.Node(name);

    /// <summary>The quorum store through one node.</summary>
    public QuorumHttpClient Quorum(string node) => new(home.Node(node).Spec.Http);

    /// <summary>Replicated objects through one node.</summary>
    public CrdtHttpClient Crdts(string node) => new(home.Node(node).Spec.Http);

    /// <summary>Something happened.</summary>
    public void Say(string what, string detail) => run.Say(what, detail);

    /// <summary>Makes faults in it.</summary>
    internal FaultyCluster Faults => _faults;

    /// <summary>Kills a node with SIGKILL.</summary>
    public Task KillAsync(string name, CancellationToken cancellation) => _faults.BeginAsync(new KilledNode(name), cancellation);

    /// <summary>Starts a node again and waits until it takes part.</summary>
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

    /// <summary>Starts a node's process, with nobody to join through but itself; does not wait for it.</summary>
    public void StartByItself(string name)
    {
        var node = home.Node(name);
        node.Start(home.Spec, [node.Spec]);
        Say("started", $"{name} shut itself down");
    }

    /// <summary>Starts the process of a node that the cluster does not have yet, with one to join through; does not wait for it.</summary>
    public NodeProcess StartThrough(string name, NodeProcess seed)
    {
        new ClusterControl(home).Place(name);
        var node = home.Node(name);
        node.Start(home.Spec, [seed.Spec]);
        Say("started", $"{name}, through {seed.Name}");
        return node;
    }

    /// <summary>Lets a node leave the cluster by SIGTERM, and waits until its process has ended.</summary>
    /// <exception cref="ClusterException">It did not.</exception>
    public async Task LeaveAsync(string name, CancellationToken cancellation)
    {
        await Node(name).StopAsync(ClusterControl.LeaveTimeout, cancellation);
        Say("left", $"{name}, by SIGTERM");
    }

    /// <summary>Holds a node still for a while, by SIGSTOP.</summary>
    public async Task PauseAsync(string name, TimeSpan lasts, CancellationToken cancellation)
    {
        await _faults.BeginAsync(new PausedNode(name), cancellation);
        await Task.Delay(lasts, cancellation);
        await _faults.EndAsync(new PausedNode(name), cancellation);
    }

    /// <summary>Breaks links.</summary>
    public Task BreakAsync(LinkFault fault, string said, CancellationToken cancellation) =>
        _faults.BeginAsync(new BrokenLinks([fault], said), cancellation);

    /// <summary>Makes every link whole.</summary>
    public async Task HealAsync(CancellationToken cancellation)
    {
        await UntilLinkFaultShowsAsync(cancellation);
        var lost = await _faults.EndAsync(new BrokenLinks([], "links are broken"), cancellation);
        Say("healed", $"all links{(lost is null ? "" : "; " + lost)}");
    }

    /// <summary>
    /// What the finished experiment exercised. Every fault must have had an effect. If the links are healed, every running node without
    /// an active fault must answer a read.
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

    /// <summary>Sets a node's clock wrong while it runs.</summary>
    /// <param name="name">The node.</param>
    /// <param name="skew">How wrong, such as -5s.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <exception cref="ClusterException">It could not be done.</exception>
    public Task SkewAsync(string name, string skew, CancellationToken cancellation) => _faults.BeginAsync(new WrongClock(name, skew), cancellation);

    /// <summary>What a fault of a node's clock is on.</summary>
    public static string ClockOf(string name) => WrongClock.ClockOf(name);

    /// <summary>Something was observed that only broken links explain; nothing where none is broken.</summary>
    public void Observed(string evidence) => run.Observed(BrokenLinks.AllLinks, evidence);

    /// <summary>Waits until a node believes that it can reach exactly these other replicas.</summary>
    /// <exception cref="ClusterException">It did not come to believe it.</exception>
    public async Task UntilReachesAsync(string node, IReadOnlyCollection<string> others, CancellationToken cancellation)
    {
        var what = $"{node} reaches only {Names.Of(others)}";
        await UntilAsync(
            async token =>
            {
                var placement = await Quorum(node).PlacementAsync("any/key", token);
                return placement.PreferenceList.Where(place => place.IsUp && !string.Equals(place.Node, node, StringComparison.Ordinal))
                    .Select(place => place.Node).ToHashSet(StringComparer.Ordinal).SetEquals(others);
            },
            what,
            cancellation);
        run.Observed(BrokenLinks.AllLinks, what);
    }

    /// <summary>Waits until all primaries of all these objects hold the same; how many never came to that.</summary>
    /// <param name="node">The node that asks.</param>
    /// <param name="keys">The objects.</param>
    /// <param name="cancellation">Ends it.</param>
    public async Task<int> UntilWholeAsync(string node, IReadOnlyCollection<string> keys, CancellationToken cancellation)
    {
        var torn = keys.ToHashSet(StringComparer.Ordinal);
        await Polling.UntilAsync(
            async token =>
            {
                foreach (var key in torn.ToArray())
                {
                    if ((await Quorum(node).PlacementAsync(key, token)).IsWhole)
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
    /// <exception cref="ClusterException">It did not.</exception>
    public static async Task UntilAsync(Func<CancellationToken, Task<bool>> condition, string what, CancellationToken cancellation)
    {
        if (!await Polling.UntilAsync(condition, Patience, Interval, cancellation))
            throw new ClusterException($"Timed out after {Patience.TotalSeconds:0} s waiting until {what}.");
    }
}
