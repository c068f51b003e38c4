using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using static ActorDist.Core.Lifecycle.LifecycleOutput;

namespace ActorDist.Core.Lifecycle;

/// <summary>
/// The part of <see cref="NodeLifecycle"/> that exchanges reports with the peers outside this node's Akka cluster. It joins or forms a
/// cluster as <see cref="Rejoining"/> decides. Times are in milliseconds.
/// </summary>
internal sealed class ClusterSearch(
    LifecycleOptions options, SeedSearch seeds, List<LifecycleOutput> outputs, Action<string> restart, long startedAt)
{
    private const long Moment = 20;
    private const long ShortestPause = 500;

    /// <summary>Bounds the time that a node needs to notice that a partition has healed.</summary>
    private const long LongestSearchPause = 3_000;

    /// <summary>The pauses of a member with a majority. They grow longer, because repairing a replica may take days.</summary>
    private const long SettledPause = 5_000, LongestSettledPause = 60_000;

    /// <summary>The time before the node joins through members that do not run ActorDist.</summary>
    private const long StartupGrace = 5_000;

    /// <summary>How long an answer counts as proof of a working link.</summary>
    private const long AnswerLifetime = 1_000;

    private readonly Rejoining _rejoining = new();
    private readonly Dictionary<ReplicaId, NodeAddress> _addresses = [];
    private readonly Dictionary<NodeAddress, Whereabouts> _reports = [];
    private readonly Dictionary<NodeAddress, long> _answeredAt = [];
    private readonly HashSet<NodeAddress> _plainPeers = [];
    private readonly long _startedAt = startedAt;
    private HashSet<NodeAddress> _missing = [];
    private long _pause = ShortestPause;
    private long? _servingHeardAt;

    /// <summary>Akka reports a new cluster later, and the node must not join another one meanwhile.</summary>
    private bool _hasFormed;

    public JoinAttempts Attempts { get; } = new(options, outputs);

    public long DueAt { get; private set; } = startedAt;

    /// <summary>The state of a node with data that is in no cluster, and what it waits for.</summary>
    public (LifecycleState State, string Awaited)? Wait { get; private set; }

    public string? Conflict { get; private set; }

    public string? Existing { get; private set; }

    /// <summary>Sends a round of reports, and plans the next one.</summary>
    public void Step(NodeView view)
    {
        _rejoining.HasSilentPeers = Known(view, isSettled: false).Except(view.PlainMembers).Except(_addresses.Values).Any();

        // Act first, so that the reports show a node that has formed a cluster as a member.
        Follow(Decide(view), view);
        var step = Decide(view);

        // Any former peer may lead a node back to its cluster.
        var needed = Together(view).Union(view.Standing.Configuration.Members.Select(member => member.Id));
        outputs.Add(new SavePeers(view.Announced, Keep: step.IsSettled ? needed.ToHashSet() : null));

        var missing = FindMissing(step, view);
        // Skip a peer that has only just left. If it accepts a connection while stopping and never answers, this node cannot reach its next
        // incarnation for 15 s.
        foreach (var peer in missing.Where(peer => !step.IsSettled || _missing.Contains(peer)))
        {
            var mayBePlain = options.AllowsPlainMembers && !view.SavedPeers.Contains(peer);
            outputs.Add(mayBePlain ? new Identify(peer) : new Send(peer, ReportOf(step, wantsAnswer: true, view)));
        }

        _pause = NextPause(step, missing, view);
        _missing = missing;
        DueAt = view.Now + _pause;
        NoteOtherClusters(view);
    }

    public void Hear(MemberKey sender, Whereabouts report, NodeView view)
    {
        var peer = new NodeAddress(sender.Address);
        var disk = report.Standing.Self.Id;
        _addresses[disk] = peer;
        _reports[peer] = report;
        if (!report.WantsAnswer)
        {
            _answeredAt[peer] = view.Now;
            Attempts.RepeatIfOverdue(sender, view);
        }

        if (report.MustReach.Count > 0 && view.Members.Count == 0)
            _servingHeardAt = view.Now;

        var isNews = _rejoining.Hear(report, view.Now, isSeed: seeds.Seeds.Contains(peer));
        var step = Decide(view);
        NoteOtherClusters(view);
        if (report.WantsAnswer)
            outputs.Add(new Send(peer, ReportOf(step, wantsAnswer: false, view)));
        if (Together(view).Contains(disk))
            return;

        if (isNews || step.Begin)
            DueAt = view.Now + Moment;
        else
            Follow(step, view);
    }

    public void Identified(NodeAddress peer, bool runsActorDist, NodeView view)
    {
        if (runsActorDist)
            outputs.Add(new Send(peer, ReportOf(Decide(view), wantsAnswer: true, view)));
        else if (options.AllowsPlainMembers)
            _plainPeers.Add(peer);
    }

    /// <summary>Whether a peer belongs to this node's cluster, as far as the node knows.</summary>
    public bool Knows(NodeAddress peer, NodeView view) => view.MemberAt(peer) is not null || Known(view, isSettled: false).Contains(peer);

    private bool IsMember(NodeView view) => _hasFormed || view.Status is not (AkkaStatus.Removed or AkkaStatus.Down);

    private RejoiningStep Decide(NodeView view) => _rejoining.Look(view.Standing, IsMember(view), Together(view), view.Now);

    /// <summary>The disks in this node's Akka cluster. A member may have reported before it has announced its disk.</summary>
    private HashSet<ReplicaId> Together(NodeView view)
    {
        var peers = view.Announced.Concat(_addresses).Where(peer => view.MemberAt(peer.Value) is not null).Select(peer => peer.Key);
        return IsMember(view) ? [view.Standing.Self.Id, .. peers] : [];
    }

    /// <summary>A member with a majority needs no seeds. A node in no cluster adds the members that joined while it was away.</summary>
    private IEnumerable<NodeAddress> Known(NodeView view, bool isSettled)
    {
        if (isSettled)
            return view.SavedPeers;

        var named = _reports.Values.Where(_ => view.Members.Count == 0).SelectMany(report => report.MustReach);
        return view.SavedPeers.Union(seeds.Seeds).Union(named).Except([options.Address]);
    }

    private HashSet<NodeAddress> FindMissing(RejoiningStep step, NodeView view)
    {
        // If the bootstrap left some seeds out, they may be running another cluster. So a member keeps asking them in the first epoch.
        var known = Known(view, step.IsSettled && view.Standing.Configuration.Epoch > 1);
        var missing = known.Where(peer => view.MemberAt(peer) is null).ToHashSet();

        // A renamed member may still be reachable by its old name. Akka breaks the working connection whenever that name is dialled.
        var together = Together(view);
        if (step.IsSettled)
            missing.ExceptWith(_reports.Keys.Where(peer => together.Contains(_reports[peer].Standing.Self.Id)));
        return missing;
    }

    private long NextPause(RejoiningStep step, HashSet<NodeAddress> missing, NodeView view)
    {
        var missesSamePeers = missing.Count > 0 && missing.SetEquals(_missing);
        if (step.IsSettled)
            return missesSamePeers ? Math.Min(2 * _pause, LongestSettledPause) : SettledPause;

        // Be quick while the replica loads. Also be quick during the bootstrap, so that the peers' addresses are saved before a crash.
        var expectsReplicas = view.Standing.Configuration.Epoch == 0 && (IsMember(view) || options.HasData);
        if (expectsReplicas || step.Says.HasMajority)
            return ShortestPause;
        return Math.Min(2 * _pause, LongestSearchPause);
    }

    /// <summary>
    /// A serving cluster names the members that a newcomer must reach. One without a majority needs any newcomer. A node that has just
    /// joined cannot count the replicas yet, so it relies on the members that let it in.
    /// </summary>
    private Whereabouts ReportOf(RejoiningStep step, bool wantsAnswer, NodeView view)
    {
        var isServing = view.HearsMajority || view.Now - _servingHeardAt <= Rejoining.Fresh;
        var heard = view.Members.Where(member => member is { IsStaying: true, IsHeard: true, RunsActorDist: true });
        var mustReach = options.RequiresAllLinks && isServing ? heard : [];
        return step.Says with { WantsAnswer = wantsAnswer, MustReach = [.. mustReach.Select(member => member.Address)] };
    }

    private void Follow(RejoiningStep step, NodeView view)
    {
        if (step.StartAgain is not null && view.PlainMembers.Count > 0 && view.Members.Count == 0)
        {
            // The other replicas have joined the plain members. This node is in no cluster yet, so it can follow them without a restart.
            _hasFormed = false;
        }
        else if (step.StartAgain is { } reason)
        {
            outputs.Add(new SavePeers(new Dictionary<ReplicaId, NodeAddress>(_addresses), Keep: null));
            restart(reason);
        }
        else if (step.Waits is { } awaited)
        {
            AwaitMajority(awaited, view);
        }
        else if (step.Join is { } disk)
        {
            JoinThrough(_addresses[disk], view);
        }
        else if (step.Begin)
        {
            FormCluster(view);
        }
    }

    /// <summary>An application's node joins its plain members even without a majority of the replicas.</summary>
    private void AwaitMajority(string awaited, NodeView view)
    {
        Wait = (LifecycleState.AwaitingMajority, awaited);
        List<NodeAddress> plain = [.. _plainPeers.Except(_addresses.Values)];
        if (plain.Count > 0 && view.Now - _startedAt > StartupGrace)
            Attempts.Start(new Join(plain), view);
        else
            Attempts.AbandonIfTimedOut(view);
    }

    /// <summary>
    /// Akka admits a node that reaches any one member. Behind a broken link, it would take shards that some members cannot reach, and be
    /// downed again. So it waits until every member has answered.
    /// </summary>
    private void JoinThrough(NodeAddress member, NodeView view)
    {
        var report = _reports[member];
        var silent = report.MustReach.Except([options.Address]).Where(peer => !HasAnswered(peer)).ToList();
        if (silent.Count > 0)
        {
            BranchProbe.Reached(RareBranch.JoinAwaitedLinks);
            var awaited = $"a connection to {string.Join(", ", silent)}, because a node must reach every member before it joins";
            Wait = (LifecycleState.AwaitingLinks, awaited);
            Attempts.AbandonIfTimedOut(view);
            return;
        }

        // A member without a majority may itself be waiting to join the plain members.
        var plain = report.HasMajority ? [] : view.PlainMembers;
        Wait = (LifecycleState.Joining, $"{member} to admit it");
        Attempts.Start(new Join([member, .. plain]), view);

        bool HasAnswered(NodeAddress peer) => _answeredAt.TryGetValue(peer, out var at) && view.Now - at <= AnswerLifetime;
    }

    private void FormCluster(NodeView view)
    {
        _hasFormed = true;
        Wait = (LifecycleState.Joining, "the new cluster to form");

        // The first address forms a cluster if no other answers. If the first seed is a plain member, that must be the one.
        var isFirstSeedPlain = options.Seeds is [var first, ..] && view.PlainMembers.Contains(first);
        var through = isFirstSeedPlain ? view.PlainMembers : [options.Address, .. view.PlainMembers];
        Attempts.Start(new Join(through), view, isUrgent: true);
    }

    /// <summary>A conflict stays until the next restart, because the other cluster may be unreachable but still running.</summary>
    private void NoteOtherClusters(NodeView view)
    {
        Existing = _rejoining.FindExisting(view.Standing, view.Now)?.Self.Name;
        if (Conflict is not null || _rejoining.FindConflict(view.Standing, view.Now, Together(view)) is not { } other)
            return;

        Conflict = $"Two clusters are running: this node is in a new one ({view.Standing.Configuration}), and {other.Self.Name} is in "
            + $"another ({other.Configuration}). This node rejects writes. If the new cluster is a mistake, save its data and stop all of "
            + "its nodes. Then start them with empty data directories and actordist.node.join-only = on. Otherwise stop the other cluster "
            + "for good, and restart this node.";
    }
}
