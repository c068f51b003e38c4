using static ActorDist.Core.Lifecycle.LifecycleInput;
using static ActorDist.Core.Lifecycle.LifecycleOutput;

namespace ActorDist.Core.Lifecycle;

/// <summary>
/// Decides whether a node joins, waits, leaves, restarts or exits. Akka never readmits an actor system that it has removed. So a node that
/// loses its membership gets a new actor system with a new lifecycle, which waits for its cluster. This class does no I/O.
/// </summary>
internal sealed class NodeLifecycle
{
    private const long CheckInterval = 500;

    private readonly List<LifecycleOutput> _outputs = [];

    /// <summary>The peers that have quarantined this node, with their UIDs as members. Akka may never report that again.</summary>
    private readonly Dictionary<NodeAddress, long?> _quarantining = [];

    private readonly LifecycleOptions _options;
    private readonly SeedSearch _seeds;
    private readonly ClusterSearch _search;
    private AkkaStatus _own = AkkaStatus.Removed;
    private long? _checkAt;
    private Departure _departure;

    public NodeLifecycle(LifecycleOptions options, long now)
    {
        _options = options;
        _seeds = new SeedSearch(options, _outputs, now);
        _search = new ClusterSearch(options, _seeds, _outputs, Yield, now);
        _checkAt = now + CheckInterval;
    }

    public LifecycleStatus Status => Describe() with { Seeds = _seeds.Seeds, Conflict = _search.Conflict, Existing = _search.Existing };

    /// <summary>When the next <see cref="Tick"/> is due, or null if none is.</summary>
    public long? WakeAt => _departure.IsDecided ? null : ((long?[])[_search.DueAt, _seeds.DueAt, _checkAt]).Min();

    public IReadOnlyList<LifecycleOutput> Handle(LifecycleInput input, NodeView view)
    {
        _outputs.Clear();
        switch (input)
        {
            case Tick when !_departure.IsDecided:
                OnTick(view);
                break;
            case Reported reported:
                _search.Hear(reported.From, reported.Report, view);
                break;
            case Identified identified:
                _search.Identified(identified.Peer, identified.RunsActorDist, view);
                break;
            case Discovered listing:
                _seeds.Found(listing, view);
                break;
            case DiscoveryFailed failure:
                _seeds.Conclude(failure.Error, through: [], view);
                break;
            case ConnectionFailed failure:
                _seeds.NoteError(failure.Peer, failure.Error);
                break;
            case Quarantined quarantine:
                OnQuarantine(quarantine.Peer, quarantine.IsOwn, view);
                break;
            case MemberChanged change:
                _outputs.Add(new SavePeers(view.Announced, Keep: null));
                OnMemberChanged(change.Member);
                break;
            case LinkBroken when _departure.Has(DepartureSteps.ShuttingDown) && view.Status is AkkaStatus.Up:
                // Akka announces a shutdown only after the shard hand-off, which a broken link stalls. The other end must know in time.
                BranchProbe.Reached(RareBranch.LeaveAnnouncedEarly);
                _outputs.Add(new Leave());
                break;
            case LostMajority loss:
                Down($"{loss.Reason} This node stops its shards, and waits for its cluster.", atOnce: true);
                break;
            case DiskStalled stall:
                // A graceful leave would wait for the hand-off of shards whose entities wait for the disk.
                Down(stall.Reason, atOnce: false);
                break;
            case StoreOutdated store:
                RestartFor(store.Reason);
                break;
            case SettingsRefused refusal:
                End(new Exit(refusal.Reason), refusal.Reason);
                break;
            case Dismissed:
                // The sender may crash before it has gossiped the downing.
                _departure = _departure.After(DepartureSteps.Leaving);
                Down("The node was downed by a command.", atOnce: false);
                break;
            case ShutdownBegan shutdown:
                OnShutdown(shutdown.IsDowning);
                break;
        }

        // An actor system that is ending still answers its peers, but must not start a join.
        if (_departure.IsDecided)
            _outputs.RemoveAll(output => output is Join or RepeatJoin);
        return [.. _outputs];
    }

    private static string ToRejoin(string cause) => $"The node is restarting to rejoin the cluster: {cause}.";

    private void OnTick(NodeView view)
    {
        if (view.Now >= _seeds.DueAt)
            _seeds.Step(view);
        if (view.Now >= _search.DueAt)
            _search.Step(view);
        if (view.Now >= _checkAt)
            Check(view);
    }

    private void Check(NodeView view)
    {
        _search.Attempts.AskMembersIfOverdue(view);

        // If a later process at the same address has joined, the quarantine has ended with the old one.
        foreach (var (peer, _) in _quarantining.Where(each => view.MemberAt(each.Key) is { } member && member.Key.Uid != each.Value))
            _quarantining.Remove(peer);

        // While a peer is a member, an application's own downing provider decides between the two.
        if (_quarantining.Keys.Any(peer => !_options.IsEmbedded || view.MemberAt(peer) is null))
            YieldIfOutvoted(view);

        var isSettled = view.Status is AkkaStatus.Up && _quarantining.Count == 0;
        _checkAt = isSettled ? null : view.Now + CheckInterval;
    }

    /// <summary>
    /// Akka quarantines a running peer if it accepts a very late connection from the peer's previous process. A peer quarantines this node
    /// if its Welcome was lost or late. Among members, the resolver ends either. A node that has not joined would wait for ever.
    /// </summary>
    private void OnQuarantine(NodeAddress peer, bool isOwn, NodeView view)
    {
        if (view.Members.Count == 0)
        {
            FailJoin(isOwn ? $"it has quarantined {peer}, which is still running" : $"{peer} removed it before its join completed");
        }
        else if (!isOwn && _search.Knows(peer, view))
        {
            _quarantining[peer] = view.MemberAt(peer)?.Key.Uid;
            _checkAt ??= view.Now + CheckInterval;
        }
    }

    /// <summary>
    /// A quarantine is final, and blocks the reports that would lead this node back. So it yields if the nodes that still accept it are no
    /// majority. Otherwise it can forget the peers that are no longer members.
    /// </summary>
    private void YieldIfOutvoted(NodeView view)
    {
        var replicas = view.Standing.Configuration;
        var accepting = view.Announced.Keys.Where(disk => !_quarantining.ContainsKey(view.Announced[disk])).Append(view.Standing.Self.Id);
        if (view.Status is not AkkaStatus.Up || Rejoining.IsMajority(replicas, accepting))
        {
            foreach (var peer in _quarantining.Keys.Where(peer => view.MemberAt(peer) is null))
                _quarantining.Remove(peer);
            return;
        }

        BranchProbe.Reached(RareBranch.YieldedToQuarantine);
        Yield($"{_quarantining.Keys.First()} has removed it, and its own side has no majority of the replicas");
    }

    /// <summary>Leaves the wrong Akka cluster. A graceful leave could take long, and the node would not vote meanwhile.</summary>
    private void Yield(string cause)
    {
        if (_own is AkkaStatus.Up or AkkaStatus.Joining && !_options.IsEmbedded)
            Down(ToRejoin(cause), atOnce: true);
        else
            RestartFor(ToRejoin(cause));
    }

    private void OnMemberChanged(SeenMember member)
    {
        if (member.Key == _options.Self)
        {
            _own = member.Status;
            if (member.Status is AkkaStatus.Down)
                _departure = _departure.After(DepartureSteps.Downed);
            else if (member.Status is AkkaStatus.Leaving)
                _departure = _departure.AfterLeaving();
        }
        else if (member.Address == _options.Address && member.IsStaying)
        {
            // Two members can admit two processes of one node before they gossip. Akka downs by address, so it cannot remove only one.
            FailJoin("its previous process was admitted too");
        }
    }

    /// <summary>A daemon that stopped without a downing has crashed. The host reports that, and the node exits.</summary>
    private void OnShutdown(bool isDowning)
    {
        _departure = _departure.After(DepartureSteps.ShuttingDown);
        if (!isDowning)
            _departure = _departure.AfterLeaving();
        else if (_departure.Has(DepartureSteps.Downed))
            RestartFor(_departure.Reason ?? "The other members have removed this node, because they could not reach it.");
    }

    private void Down(string reason, bool atOnce)
    {
        if (_departure.Has(DepartureSteps.Downed))
            return;

        _departure = _departure.AfterDowningSelf(reason);
        _outputs.Add(new DownSelf(atOnce));
    }

    /// <summary>Akka would neither admit nor stop a node whose join can never complete.</summary>
    private void FailJoin(string cause)
    {
        if (!_options.IsEmbedded)
            RestartFor(ToRejoin(cause));
    }

    private void RestartFor(string reason)
    {
        if (_departure.MayRestart)
            End(new Restart(reason), reason);
    }

    private void End(LifecycleOutput end, string reason)
    {
        if (_departure.Has(DepartureSteps.Ended))
            return;

        _departure = _departure.AfterEnding(reason);
        _outputs.Add(end);
    }

    private LifecycleStatus Describe()
    {
        if (_departure.Status is { } departing)
            return departing;
        if (_own is AkkaStatus.Up)
            return new(LifecycleState.Member, "The node is a member.");
        if (_own is not AkkaStatus.Removed)
            return new(LifecycleState.Joining, "The member is not Up yet.");
        if (_search.Wait is var (state, awaited))
            return new(state, $"The node has not joined its cluster. Waiting for {awaited}.{_seeds.Describe()}");
        return new(LifecycleState.Discovering, LifecycleStatus.Starting.Reason + _seeds.Describe());
    }
}
