using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Consensus.Returning;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;
using static ActorDist.Cluster.Registers.Rejoining.RejoiningProtocol;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>Runs the <see cref="ActorDist.Core.Consensus.Returning.Rejoining"/> protocol, and persists the peers' addresses.</summary>
internal sealed class RejoiningActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "replica-rejoining";

    /// <summary>Marks the <see cref="Identify"/> for a peer's user guardian, which every release answers.</summary>
    private const string Ping = "ping";

    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(500);

    /// <summary>The interval at which a member checks for missing replicas.</summary>
    private static readonly TimeSpan SettledPause = TimeSpan.FromSeconds(5);

    /// <summary>The maximum backoff for contacting missing replicas, whose repair may take days.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    /// <summary>The milliseconds before the node reports a missing connection, or tries peers whose release lacks this protocol.</summary>
    private const long StartupGrace = 5_000;

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly JoinBoard _board = JoinBoard.Get(Context.System);
    private readonly Dictionary<ReplicaId, Address> _heard = [];
    private readonly Dictionary<Address, ReplicaId> _lastDiskAt = [];
    private readonly HashSet<Address> _reachable = [];
    private readonly HashSet<ReplicaId> _withMajority = [];
    private readonly ActorDist.Core.Consensus.Returning.Rejoining _rejoining = new();
    private readonly Parts _parts;
    private readonly JoinGate _gate;
    private readonly JoinRepeater _repeater;
    private readonly JoinAttempts _attempts;
    private readonly JoinStatus _status;
    private readonly QuarantiningMembers _quarantining = new();
    private readonly long _began = Environment.TickCount64;
    private HashSet<Address> _missing = [];
    private TimeSpan _pause = ShortestPause;
    private long _lastHeard;
    private bool _hasBegun;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public RejoiningActor(Parts parts)
    {
        _parts = parts;
        _gate = new JoinGate(_cluster, parts.Directory);
        _repeater = new JoinRepeater(_cluster, _log);
        _attempts = new JoinAttempts(_cluster, _repeater, _log);
        _status = new JoinStatus(_board, _rejoining, _log);
        Receive<Here>(Hear);
        Receive<ActorIdentity>(identity => identity.MessageId is Ping, identity => NoteReachable(identity.Subject));
        Receive<ActorIdentity>(identity => identity.Subject?.Tell(ReportOf(Look(Together()), wantsAnswer: true)));
        Receive<ClusterEvent.IClusterDomainEvent>(_ => Note([], static _ => true));
        Receive<ThisActorSystemQuarantinedEvent>(quarantine => QuarantinedBy(quarantine.RemoteAddress));
        Receive<CheckRemovals>(_ => ActOnRemovals());
        Receive<CheckJoin>(_ => AskMembersIfJoinIsOverdue());
        Receive<Tick>(_ => Ask());
    }

    /// <summary>The actor's dependencies.</summary>
    /// <param name="Engine">The node's engine.</param>
    /// <param name="Directory">The members' names and replica IDs.</param>
    /// <param name="Book">The peers' last known addresses.</param>
    /// <param name="Plain">The members that do not run ActorDist.</param>
    /// <param name="Self">This node's name and replica ID.</param>
    /// <param name="Seeds">The seed nodes.</param>
    /// <param name="OnFatal">Stops or restarts the node.</param>
    public sealed record Parts(
        ReplicaEngine Engine, NodeDirectory Directory, PeersFile Book, PlainMembers Plain, Core.Consensus.Member Self,
        IReadOnlyList<Address> Seeds, Action<Exception> OnFatal);

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>
    /// True as soon as this node starts forming a cluster. Akka reports that later, and the node must not join another one meanwhile.
    /// </summary>
    private bool IsMember => _hasBegun || _cluster.SelfMember.Status is not (MemberStatus.Removed or MemberStatus.Down);

    /// <summary>The actor's props.</summary>
    public static Props Props(Parts parts) => Akka.Actor.Props.Create(() => new RejoiningActor(parts));

    /// <inheritdoc />
    protected override void PreStart()
    {
        if (_cluster.SelectsByRole())
            _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberUp));
        Context.System.EventStream.Subscribe<ThisActorSystemQuarantinedEvent>(Self);
        Timers.StartSingleTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero);
        Timers.StartPeriodicTimer(nameof(CheckJoin), new CheckJoin(), ShortestPause);
    }

    /// <inheritdoc />
    protected override void PostStop()
    {
        _cluster.Unsubscribe(Self);
        Context.System.EventStream.Unsubscribe(Self);
    }

    private RejoiningStep Look(IReadOnlyCollection<ReplicaId> together) => _rejoining.Look(
        new Standing(_parts.Self, _parts.Engine.Cluster, _parts.Engine.Replica?.Configuration ?? Configuration.None), IsMember, together, Environment.TickCount64);

    /// <summary>
    /// The replica IDs of the nodes in this node's Akka cluster. The directory alone is not enough, because nodes in another cluster may
    /// still count this one as a member and announce themselves.
    /// </summary>
    private HashSet<ReplicaId> Together()
    {
        if (!IsMember)
            return [];
        var members = _cluster.State.Members.Select(member => member.Address).ToHashSet();
        var told = ReplicaNodes.ByDisk(_parts.Directory.Nodes.Where(node => members.Contains(Address.Parse(node.Address))));
        return [.. told.Keys, .. _heard.Where(heard => members.Contains(heard.Value)).Select(heard => heard.Key)];
    }

    private void Ask()
    {
        if (_parts.Engine is { Replica: null, Cluster: not null })
        {
            // Try again shortly, because the engine is still loading its stored state.
            Timers.StartSingleTimer(nameof(Tick), Tick.Instance, Moment);
            return;
        }

        _rejoining.HasSilentPeers = Known(isSettled: false).Except(_parts.Plain.Addresses).Except(_heard.Values).Any();
        var together = Together();
        var step = Look(together);
        if (step.Begin)
        {
            // Form the cluster first, so that the announcement below reports this node as a member.
            Do(step);
            step = Look(together);
        }

        if (!step.SearchesAlone)
            Remember(step.Says.Standing.Configuration, together);

        var isSettled = step.Says is { IsMember: true, HasMajority: true };
        var members = _cluster.State.Members.Select(member => member.Address).ToHashSet();
        // In the first epoch, keep contacting the seeds too. If the bootstrap left some of them out, they may be running another cluster.
        var mayBeSecond = step.Says.Standing.Configuration.Epoch == 1;
        var missing = Known(isSettled && !mayBeSecond).Where(peer => !members.Contains(peer)).ToHashSet();
        // A renamed member may still be reachable by its old name. Akka breaks the working connection whenever that name is dialled.
        if (isSettled)
            missing.RemoveWhere(peer => _lastDiskAt.TryGetValue(peer, out var disk) && together.Contains(disk));
        var isKnown = missing.SetEquals(_missing);
        var here = ReportOf(step, wantsAnswer: true);
        // Skip a peer that has only just left. If it accepts a connection while stopping and never answers, this node cannot reach its next
        // incarnation for 15 s.
        foreach (var peer in missing.Where(peer => !isSettled || _missing.Contains(peer)))
        {
            // Send only Identify to a seed that may not run ActorDist, because it could not deserialize our message.
            var mayBePlain = _cluster.SelectsByRole() && !_parts.Book.Of(_cluster.SelfAddress).Contains(peer);
            Context.ActorSelection(new RootActorPath(peer) / "user" / Name).Tell(mayBePlain ? new Identify(Name) : here);
            if (step.Waits is not null && !_heard.ContainsValue(peer))
                Context.ActorSelection(new RootActorPath(peer) / "user").Tell(new Identify(Ping));
        }

        _missing = missing;
        _status.ReportOtherClusters(step.Says.Standing, together, Environment.TickCount64);
        Do(step);

        // Poll quickly during bootstrap, so that the peers' addresses are saved even if the node is killed right afterwards.
        var isFounding = IsMember && step.Says.Standing.Configuration.Epoch == 0;
        var hasHeardLately = Environment.TickCount64 - _lastHeard < ActorDist.Core.Consensus.Returning.Rejoining.Fresh;
        if (isSettled)
            _pause = missing.Count == 0 || !isKnown ? SettledPause : DoubledPause(LongestPause);
        else
            _pause = isFounding || step.SearchesAlone || hasHeardLately ? ShortestPause : DoubledPause(JoinActor.LongestPause);
        Timers.StartSingleTimer(nameof(Tick), Tick.Instance, _pause);
    }

    private void AskMembersIfJoinIsOverdue()
    {
        if (_repeater.HasJoined)
            Timers.Cancel(nameof(CheckJoin));

        // Identify comes first, because a member may not run ActorDist.
        foreach (var member in _repeater.MembersToAsk(Environment.TickCount64))
            Context.ActorSelection(new RootActorPath(member) / "user" / Name).Tell(new Identify(Name));
    }

    private Here ReportOf(RejoiningStep step, bool wantsAnswer) =>
        _gate.WithMembers(new Here(step.Says, wantsAnswer) { Uid = _cluster.SelfUniqueAddress.Uid }, Environment.TickCount64);

    private TimeSpan DoubledPause(TimeSpan longest) => _pause * 2 < longest ? _pause * 2 : longest;

    /// <summary>The peer addresses to contact. A member with a majority uses only the saved addresses, not the seeds.</summary>
    private IEnumerable<Address> Known(bool isSettled) =>
        _parts.Book.Of(_cluster.SelfAddress).Union(isSettled ? [] : _parts.Seeds.Concat(_board.Seeds).Concat(_gate.Peers))
            .Where(peer => !peer.Equals(_cluster.SelfAddress));

    private void Hear(Here here)
    {
        var other = here.Whereabouts;
        var now = Environment.TickCount64;
        _heard[other.Standing.Self.Id] = Sender.Path.Address;
        _lastDiskAt[Sender.Path.Address] = other.Standing.Self.Id;
        _gate.Hear(Sender.Path.Address, here, now);
        _repeater.Hear(Sender.Path.Address, here.Uid, now);
        if (other.HasMajority)
            _withMajority.Add(other.Standing.Self.Id);
        else
            _withMajority.Remove(other.Standing.Self.Id);
        if (_parts.Seeds.Concat(_board.Seeds).Contains(Sender.Path.Address))
            _rejoining.AddSeed(other.Standing.Self.Id);
        var isNews = _rejoining.Hear(other, now);
        var together = Together();
        var step = Look(together);
        _status.ReportOtherClusters(step.Says.Standing, together, now);
        if (here.WantsAnswer)
            Sender.Tell(ReportOf(step, wantsAnswer: false));
        if (together.Contains(other.Standing.Self.Id))
            return;
        _lastHeard = now;
        if (isNews || step.Begin)
            Timers.StartSingleTimer(nameof(Tick), Tick.Instance, Moment);
        else
            Do(step);
    }

    private void NoteReachable(IActorRef? guardian)
    {
        // The pause lets a peer that has this protocol answer it.
        if (guardian is not null && _reachable.Add(guardian.Path.Address))
            Timers.StartSingleTimer(Ping, Tick.Instance, ShortestPause);
    }

    private void QuarantinedBy(Address peer)
    {
        if (_cluster.State.Members.FirstOrDefault(each => each.Address.Equals(peer)) is not { } member)
        {
            ActOnQuarantine(peer, isOutside: _missing.Contains(peer));
            return;
        }

        if (_quarantining.IsEmpty)
            Timers.StartPeriodicTimer(nameof(CheckRemovals), new CheckRemovals(), ShortestPause);
        _quarantining.Add(EvidenceActor.KeyOf(member.UniqueAddress));
    }

    private void ActOnRemovals()
    {
        var members = _cluster.State.Members.Select(member => EvidenceActor.KeyOf(member.UniqueAddress)).ToList();
        var removed = _quarantining.TakeRemoved(members).Select(Address.Parse);
        if (_quarantining.IsEmpty)
            Timers.Cancel(nameof(CheckRemovals));

        // One peer is enough, and the node must be restarted only once.
        if (removed.Intersect(Known(isSettled: false)).FirstOrDefault() is { } peer)
            ActOnQuarantine(peer, isOutside: true);
    }

    private void ActOnQuarantine(Address peer, bool isOutside)
    {
        var isUp = _cluster.SelfMember.Status is MemberStatus.Up;
        Do(ActorDist.Core.Consensus.Returning.Rejoining.AfterQuarantine(Look(Together()).Says, isUp, $"{peer.Host}:{peer.Port}", isOutside));
    }

    private void Do(RejoiningStep step)
    {
        var now = Environment.TickCount64;
        var plain = _parts.Plain.Addresses.Where(address => !address.Equals(_cluster.SelfAddress)).ToList();
        if (step.StartAgain is not null && plain.Count > 0 && _cluster.State.Members.IsEmpty)
        {
            // The other replicas have already joined the members that do not run ActorDist. This node is in no cluster yet, so it can
            // follow them without a restart.
            _hasBegun = false;
        }
        else if (step.StartAgain is { } reason)
        {
            Timers.CancelAll();
            Note(_heard, static _ => true);
            _parts.OnFatal(new StartAgainException($"The node is restarting to rejoin the cluster: {reason}."));
        }
        else if (step.Waits is { } waited)
        {
            _status.ReportWait(waited);
            if (now - _began > StartupGrace)
                JoinThroughSilentPeers(now);
        }
        else if (step.Join is { } member && _gate.Waits(_heard[member], now) is { } connection)
        {
            // Report the wait only if it lasts, because on a healthy network the remaining members answer within moments.
            if (now - _began > StartupGrace)
                _status.ReportWait(connection);
            _attempts.AbandonIfTimedOut(now);
        }
        else if (step.Join is { } disk)
        {
            // If the peer has no majority, also try the members that do not run ActorDist, because the peer may still be waiting to join
            // them.
            Address[] through = [_heard[disk], .. _withMajority.Contains(disk) ? [] : plain];
            _attempts.Start(now, "The node is rejoining its cluster", () => _cluster.JoinSeedNodes(through));
        }
        else if (step.Begin && plain.Count > 0)
        {
            // Akka lets the first address in the list form a cluster if no other answers. Leave this node out if the first seed is a member
            // without ActorDist, because that seed will form the cluster.
            _hasBegun = true;
            Address[] through = _parts.Seeds is [var first, ..] && plain.Contains(first) ? [.. plain] : [_cluster.SelfAddress, .. plain];
            _attempts.Start(now, $"The node is rejoining through {string.Join(", ", plain)}", () => _cluster.JoinSeedNodes(through));
        }
        else if (step.Begin)
        {
            _hasBegun = true;
            _attempts.Start(
                now, "No running cluster was found, and a majority of the replicas is present. This node re-forms the cluster for the "
                    + "others to join",
                () => _cluster.Join(_cluster.SelfAddress));
        }
    }

    /// <summary>
    /// Falls back to Akka's seed joining for reachable peers that do not answer this protocol. Akka would keep
    /// retrying an unreachable peer, and bypass the <see cref="JoinGate"/> when that link heals.
    /// </summary>
    private void JoinThroughSilentPeers(long now)
    {
        var silent = _reachable.Where(peer => !_heard.ContainsValue(peer)).ToList();
        if (silent.Count > 0)
            _attempts.Start(now, "Trying to join through the known peers that have not answered", () => _cluster.JoinSeedNodes(silent));
        else
            _attempts.AbandonIfTimedOut(now);
    }

    private void Remember(Configuration configuration, HashSet<ReplicaId> together) => Note(
        ReplicaNodes.ByDisk(_parts.Directory.Nodes).Where(node => node.Key != _parts.Self.Id)
            .Select(node => KeyValuePair.Create(node.Key, Address.Parse(node.Value.Address))),
        disk => disk != _parts.Self.Id && (configuration.IndexOf(disk) >= 0 || together.Contains(disk)));

    private void Note(IEnumerable<KeyValuePair<ReplicaId, Address>> nodes, Func<ReplicaId, bool> isOfInterest)
    {
        try
        {
            _parts.Book.Note(nodes, isOfInterest);
            _parts.Plain.Note(_cluster, _parts.Directory, _parts.Seeds);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Log only at debug level: the seeds remain as a fallback, and a full disk is reported elsewhere.
            _log.Debug("Could not save the peer addresses: {Error}", e.Message);
        }
    }

    /// <summary>Has its own timer, because a Joining node that knows a majority ticks slowly.</summary>
    private sealed record CheckJoin : INoSerializationVerificationNeeded;

    /// <summary>Checks whether the members that have quarantined this node are still in its cluster.</summary>
    private sealed record CheckRemovals : INoSerializationVerificationNeeded;

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
