using ActorDist.Core.Consensus;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.SimulationHost.Faults;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Computes from the links, processes and replica set which nodes must keep running, which must stop, and by when.</summary>
internal sealed class FailoverMonitor
{
    public const string EarlyStop = "early-stop";

    private const double Interval = 0.1, GossipTime = 1;

    private static readonly string[] TimeoutSettings =
    [
        "akka.cluster.failure-detector", "akka.cluster.split-brain-resolver", "akka.cluster.down-removal-margin",
        "akka.cluster.downing-provider-class", "akka.cluster.gossip-interval", "akka.cluster.leader-actions-interval", "actordist.takeover",
    ];

    private readonly Dictionary<SimulatedNode, Incarnation> _latest = [];
    private readonly IReadOnlyList<SimulatedNode> _nodes;
    private readonly RunRecorder _run;
    private readonly NodeMonitor _monitor;
    private readonly FailoverTimes _times;
    private readonly LinkWatch _links;
    private readonly ShardMonitor _shards;
    private readonly JoinMonitor _joins;
    private List<Incarnation> _survivors = [];

    public FailoverMonitor(ClusterPlan plan, IReadOnlyList<SimulatedNode> nodes, RunRecorder run, NodeMonitor monitor)
    {
        (_nodes, _run, _monitor, _times) = (nodes, run, monitor, FailoverTimes.Of(plan.Profile));
        (_links, _shards) = (new LinkWatch(nodes, _times), new ShardMonitor(run, monitor, _times));
        _joins = new JoinMonitor(monitor, _links, _times);
        var hasOtherTimeouts = plan.Profile is "stage"
            || plan.Settings.Any(setting => TimeoutSettings.Any(prefix => setting.StartsWith(prefix, StringComparison.Ordinal)));
        if (hasOtherTimeouts)
            _ = monitor.Faults.Begin(Exemption.OtherTimeouts);
    }

    private bool HasDeadlines => !_monitor.Faults.Waives(Exemption.NoDeadlines);

    private double Now => _run.Now / 1e9;

    /// <summary>Runs until the simulation ends.</summary>
    public async Task RunAsync()
    {
        await await Task.WhenAny([SampleAsync(), .. _nodes.Select(_shards.ProbeAsync)]);

        async Task SampleAsync()
        {
            for (var last = Now; ; last = Now)
            {
                await MachineFaults.SleepAsync(Interval);
                Sample(Now - last);
            }
        }
    }

    /// <summary>Keeps a run from ending while a shard has a second owner. Returns the violation, or null.</summary>
    public async Task<string?> AwaitSingleOwnersAsync() =>
        await Polling.UntilAsync(() => !_shards.HasSecondOwner, TimeSpan.FromSeconds(_times.Recovery), CancellationToken.None)
            ? null
            : "shards: a shard still has two owners at the end of the run";

    /// <summary>Whether the node's current process is allowed to exit, because of SIGTERM or the failover rule.</summary>
    public bool MayStop(SimulatedNode node) => node.IsTerminating
        || (_latest.GetValueOrDefault(node) is { } last && last.Start == node.Starts && last.Excluded >= _times.Tolerance);

    /// <summary>A supervisor may not restart a node that reports success.</summary>
    public void CheckExitCode(SimulatedNode node, int code)
    {
        if (!node.IsTerminating && (byte)code is not (byte.MaxValue or SimulatedNode.Failed or SimulatedNode.CannotStart))
            _monitor.Report("exit", node.Name, $"was downed, but exited with code {code} instead of 255");
    }

    private void Sample(double elapsed)
    {
        foreach (var node in _nodes.Where(node => node.Services is not null))
        {
            if (_latest.GetValueOrDefault(node) is not { IsAlive: true })
                _latest[node] = new Incarnation(node, node.Services!);
            if (!_latest[node].HasJoined && (_survivors.Count == 0 || ReachesMinority(_latest[node])))
                _latest[node].DeadlineStart = Now;
            _latest[node].NoteMembers();
            if (_latest[node] is { HasJoined: true, JoinedAt: null } newcomer)
                NoteJoin(newcomer);
        }

        if (_links.Sample(elapsed))
            _shards.Allow(_times.Recovery - _times.Silence);
        _joins.Sample(_latest.Values, HasDeadlines ? _survivors : [], elapsed);
        var running = _latest.Values.Where(each => each is { IsAlive: true, HasJoined: true }).ToList();
        // A downing is forgotten if all nodes that knew of it end before the downed one hears of it.
        running.ForEach(each => each.IsDowned = each.IsDowned && running.Exists(other => other.HasDowned(each)));
        var members = running.FindAll(each => !each.IsDowned);
        var groups = ExpectedSurvivors.Groups(members, _links.AreConnected);
        // Nodes that another side has downed may not know it, and still count each other.
        var sides = members.Count == running.Count ? groups : ExpectedSurvivors.Groups(running, _links.AreConnected);
        var fastGroups = ExpectedSurvivors.Groups(members, (a, b) => _links.AreConnected(a, b) && !_links.IsSlow(a, b));
        var replicas = members.Select(each => each.Replicas).MaxBy(each => each.Epoch) ?? Configuration.None;
        var survivors = Choose(groups, replicas);
        var fastSurvivors = Choose(fastGroups, replicas);
        var stopping = _latest.Values.Where(each => each is { IsDraining: true, IsDowned: false });
        var withStopping = Choose(ExpectedSurvivors.Groups(members.Concat(stopping), _links.AreConnected), replicas);
        NoteSuddenLosers(survivors);
        foreach (var each in running)
        {
            // Also compute the survivors for the replica set that this node knows, which is outdated if it was cut off during a replica
            // change.
            var known = each.Replicas.Epoch == replicas.Epoch ? survivors : Choose(groups, each.Replicas);
            bool[] survives = [survivors.Contains(each), fastSurvivors.Contains(each), known.Contains(each)];

            // A replica counts once this node has heard of its join, and at the latest when it is Up.
            var joined = survivors.FindAll(other => other.IsUp || each.HasMet(other));
            var awaitsJoin = joined.Count < survivors.Count && ExpectedSurvivors.Of([joined], each.Replicas).Count == 0;
            CheckStays(each, survives.Contains(false) || awaitsJoin || YieldsToStopping(each), survivors, elapsed);

            // A node whose known members include no replica majority may keep running if it is connected to half of its members.
            var knowsMajority = ExpectedSurvivors.Of([survivors.FindAll(each.HasMet)], each.Replicas).Count > 0;
            var connected = sides.Where(group => group.Contains(each)).Select(group => group.Count).Append(1).Max()
                + _latest.Values.Count(other => other.IsLeaving && _links.AreConnected(each, other));
            CheckStops(each, survives.Contains(true) || (!knowsMajority && 2 * connected >= each.MemberCount), elapsed);
            CheckStopsEarly(each, members, survivors, elapsed);
        }

        _shards.IsSuspended = !HasDeadlines || members.Exists(a => members.Exists(b =>
            LinkWatch.IsLagging(a, b) && _monitor.Faults.Waives(Exemption.LaggingLink, a.Name, b.Name)));
        // Bootstrap is not a failover, so it must not extend the deadline of the first fault.
        if (_run.Faults.Count == 0 && HasDeadlines)
            _shards.Allow(survivors.Count < _nodes.Count ? FailoverTimes.ShardMove : 0);
        else if (_shards.IsSuspended || NeedsTimeouts(members, survivors, replicas))
            _shards.Allow(_times.Recovery);
        if (!survivors.SequenceEqual(_survivors))
            Console.WriteLine($"must keep running: {(survivors.Count == 0 ? "no node" : Names.Of(survivors.Select(each => each.Name)))}");
        _shards.Sample(running, _survivors = survivors, replicas);

        bool YieldsToStopping(Incarnation member) => !withStopping.Contains(member)
            && _monitor.Faults.Waives(Exemption.DrainingPeer, member.Name, [.. stopping.Select(each => each.Name)]);
    }

    /// <summary>Picks the survivors. It prefers a group in which every member has heard of the joins that give it a majority.</summary>
    private static List<Incarnation> Choose(List<List<Incarnation>> groups, Configuration replicas)
    {
        var aware = groups.FindAll(group =>
            ExpectedSurvivors.Of([group.FindAll(member => group.TrueForAll(other => other.HasMet(member)))], replicas).Count > 0);
        return ExpectedSurvivors.Of(aware.Count > 0 ? aware : groups, replicas);
    }

    /// <summary>Nodes that join at once are not yet members for each other's join gate, so a broken link keeps neither out.</summary>
    private void NoteJoin(Incarnation newcomer)
    {
        foreach (var other in _latest.Values.Where(each => Now - each.JoinedAt < GossipTime && LinkWatch.IsSilent(each.Node, newcomer.Node)))
            other.DeadlineStart = newcomer.DeadlineStart = Now;
        newcomer.JoinedAt = Now;
    }

    /// <summary>Starts the deadline of the nodes that lose their place because a peer has stopped or returned.</summary>
    private void NoteSuddenLosers(List<Incarnation> survivors)
    {
        var stopped = _survivors.FindAll(each => !each.IsAlive);
        foreach (var loser in _survivors.Except(survivors))
        {
            // If the loser was already cut off from the stopped peers, the cut starts its deadline.
            if (stopped.Count > 0)
                loser.DeadlineStart = Math.Max(loser.DeadlineStart, Now - stopped.Min(peer => _links.Silence(loser, peer)));
            else if (!loser.IsUp && survivors.Except(_survivors).Any(returned => returned.IsUp && !returned.HasMet(loser)))
                loser.DeadlineStart = Now;
        }
    }

    private bool ReachesMinority(Incarnation newcomer) => _latest.Values.Except(_survivors)
        .Any(member => member is { IsAlive: true, HasJoined: true } && _links.AreConnected(member, newcomer));

    private void CheckStays(Incarnation member, bool isExcluded, List<Incarnation> survivors, double elapsed)
    {
        if (isExcluded)
            (member.Excluded, member.LastExcluded) = (member.Excluded + elapsed, Now);
        else if (Now - member.LastExcluded > _times.Stop)
            member.Excluded = 0;
        var witnesses = survivors.Where(each => each.Excluded < _times.Tolerance).Prepend(member);
        if (member.IsDowned || !witnesses.Any(each => each.HasDowned(member)))
            return;
        member.IsDowned = true;
        _monitor.Downed(member.Name);
        if (!MayStop(member.Node))
        {
            _monitor.Report("exit", member.Name, "was downed, but it was outside the fully connected replica majority for only "
                + $"{member.Excluded:0.0} s. It must tolerate {_times.Tolerance} s");
        }
    }

    private void CheckStops(Incarnation member, bool mayRun, double elapsed)
    {
        var isWaived = !mayRun
            && (!HasDeadlines || (member.Node.Machine.IsPaused && _monitor.Faults.Waives(Exemption.PausedNode, member.Name)));
        if (!mayRun)
            _monitor.Checks.Add("failover", isWaived);
        // A cut link counts as broken only after the silence timeout. The other faults get the same delay, so one limit fits all.
        member.Overdue = mayRun || isWaived || Now < member.DeadlineStart + _times.Silence ? 0 : member.Overdue + elapsed;
        // A node that becomes Up keeps the part of the grace period that it has already used.
        if (!member.IsUp || member.Overdue == 0)
            member.OverdueWhileJoining = member.Overdue;
        var limit = _times.Stop + Math.Min(member.OverdueWhileJoining, FailoverTimes.JoiningGrace);
        // The silence and the overdue time each count their first sample in full.
        if (member.Overdue > limit - _times.Silence + (2 * Interval))
            _monitor.Report("failover", member.Name, $"still runs {limit:0.#} s after it lost its place in a fully connected majority");
    }

    /// <summary>The resolver alone also meets the deadline for stopping, but leaves no margin before the shards start elsewhere.</summary>
    private void CheckStopsEarly(Incarnation member, List<Incarnation> members, List<Incarnation> survivors, double elapsed)
    {
        var broken = members.SelectMany(a => members.Where(b => !_links.AreConnected(a, b)), (a, b) => (a, b));
        var knowsItHasLost = member is { Overdue: > 0, IsUp: true } && survivors.Count > 0
            && (survivors.TrueForAll(each => !_links.AreConnected(member, each) && member.Suspects(each))
                || (member.MemberCount == members.Count && member.KnowsExactly(broken)));
        member.KnownLosingFor = knowsItHasLost ? member.KnownLosingFor + elapsed : 0;
        if (knowsItHasLost)
            _monitor.Checks.Add(EarlyStop);
        if (member.KnownLosingFor > _times.EarlyStop)
            _monitor.Report("failover", member.Name, $"is still Up {_times.EarlyStop} s after it learned that it is on the losing side");
    }

    /// <summary>
    /// Whether this failover may have to wait for timeouts. A crash in a healthy cluster or the restart of a downed node does not.
    /// </summary>
    private bool NeedsTimeouts(List<Incarnation> members, List<Incarnation> survivors, Configuration replicas)
    {
        var isPerfect = members.TrueForAll(a => members.TrueForAll(b => _links.IsPerfect(a, b)));
        var lost = _survivors.Except(survivors).ToList();

        // Crash evidence requires the votes of a majority, and a joining member has no vote.
        var voters = survivors.Where(each => each.IsUp).ToList();
        return survivors.Count == 0
            || (lost.Count > 0 && ExpectedSurvivors.Of([voters], replicas).Count == 0)
            || members.Exists(each => each.Replicas.Epoch == 0)
            || lost.Exists(each => each.Node.Machine.IsRunning && each.Start == each.Node.Starts)
            || ((!isPerfect || lost.Exists(each => !each.Node.Machine.HasPower)) && !survivors.SequenceEqual(_survivors));
    }
}
