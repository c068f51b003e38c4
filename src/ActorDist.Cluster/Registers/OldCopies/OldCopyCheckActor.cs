using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Cluster.Registers.OldCopies.ReturnProtocol;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>Exchanges the write positions of all disks with the peers, as the input of <see cref="DiskAdmission"/>.</summary>
internal sealed class OldCopyCheckActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "replica-returning";

    private const int TicksPerRound = 10;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly DiskGuard _guard;
    private readonly DiskAdmission _admission;
    private readonly NodeDirectory _nodes;
    private readonly ReachableNodes _reachable;
    private readonly DiskEvidenceSaver _saver;
    private List<NodeDescription> _connected = [];
    private (NodeDescription Node, Address Address)[] _peers = [];
    private long _peersVersion = -1;
    private ulong _announced;
    private long _ticks;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public OldCopyCheckActor(DiskGuard guard, NodeDirectory nodes)
    {
        _guard = guard;
        _admission = guard.Admission;
        _nodes = nodes;
        _reachable = new ReachableNodes(_cluster, nodes);
        _saver = new DiskEvidenceSaver(_admission.Evidence, guard.EvidenceFile, _log);
        Receive<Tick>(_ => OnTick());
        Receive<Told>(told => told.Disk == guard.Self.Id, _ => Sender.Tell(Comparison()));
        Receive<Told>(OnTold);
        Receive<Compare>(OnCompare);
        Receive<Compared>(OnCompared);
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    private DiskReport Report => _admission.Report(_guard.Synced);

    public static Props Props(DiskGuard guard, NodeDirectory nodes) =>
        Akka.Actor.Props.Create(() => new OldCopyCheckActor(guard, nodes)).WithDeploy(Deploy.Local);

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), new Tick(), TimeSpan.Zero, Interval);

    /// <inheritdoc />
    protected override void PostStop() => _saver.SaveAndClose();

    private void OnTick()
    {
        if (_guard.Replicas is not { } replicas || _admission.IsRefused)
            return;
        if (_admission.TryAdmit(replicas, Environment.TickCount64))
            _guard.StartVoting();

        if (_admission.WasAdmitted)
        {
            CompareWithNewPeers();
            AnnouncePosition();
        }
        else
        {
            SendToAll(Comparison());
        }

        if (++_ticks % TicksPerRound != 0)
            return;
        _saver.SaveIfIdle();
        _guard.PublishForks(replicas, _log);
        Gossip(replicas);
    }

    /// <summary>A peer that was down or cut off may be the only one that knows of an old copy.</summary>
    private void CompareWithNewPeers()
    {
        var before = _connected;
        _connected = [.. ConnectedPeers()];
        if (_connected.SequenceEqual(before))
            return;
        foreach (var peer in _connected.Except(before))
            ActorAt(peer.Address).Tell(Comparison());
    }

    private void AnnouncePosition()
    {
        var report = Report;
        if (report.Synced == _announced)
            return;
        _announced = report.Synced;
        SendToAll(new Told(_guard.Self.Id, report.Mark, report.History.Generation));
    }

    /// <summary>
    /// Compares with one peer per round, which makes up for lost messages. Behind a broken link, a replica keeps writing with the others.
    /// This node then asks all peers for that position, or it would later confirm an old copy of that disk.
    /// </summary>
    private void Gossip(Configuration replicas)
    {
        if (_connected.Count == 0)
            return;
        var reached = _connected.Select(ReplicaNodes.IdOf).Append(_guard.Self.Id).ToHashSet();
        var missesReplica = replicas.Members.Any(replica => !reached.Contains(replica.Id));
        var next = _connected[(int)(_ticks / TicksPerRound % _connected.Count)];
        foreach (var peer in _connected)
        {
            var hasUnprovenMarks = _admission.Evidence.MarksOf(ReplicaNodes.IdOf(peer)).Count > 1;
            if (missesReplica || hasUnprovenMarks || peer == next)
                ActorAt(peer.Address).Tell(Comparison());
        }
    }

    private void OnTold(Told told)
    {
        _admission.Evidence.Add(new KnownMark(told.Disk, told.Generation, told.Mark));
        var knowsMore = _admission.Evidence.MarksOf(told.Disk).Any(mark => mark != told.Mark);
        if (knowsMore)
            Sender.Tell(Comparison());
    }

    private void OnCompare(Compare compare)
    {
        _admission.Hear(compare.From, compare.Report, compare.Marks, _guard.Synced);
        StopIfRefused();

        var disk = compare.From.Id;
        var otherProcess = ConnectedPeers().FirstOrDefault(
            peer => ReplicaNodes.IdOf(peer) == disk && !Address.Parse(peer.Address).Equals(Sender.Path.Address));
        Sender.Tell(new Compared(_guard.Self, Report, MarksInUse(disk), otherProcess?.Address));
    }

    private void OnCompared(Compared compared)
    {
        _admission.Hear(compared.From, compared.Report, compared.Marks, _guard.Synced);
        if (compared.From.Id == _guard.Self.Id)
        {
            var address = Sender.Path.Address;
            _admission.MeetOtherProcess($"{address.Host}:{address.Port}", compared.Report, Environment.TickCount64);
        }
        else if (compared.OtherProcess is { } otherProcess)
        {
            _admission.SuspectOtherProcess(Environment.TickCount64);
            ActorAt(otherProcess).Tell(Comparison());
        }
        else
        {
            _admission.Confirm(compared.From);
        }

        StopIfRefused();
    }

    private void StopIfRefused()
    {
        // The last comparison gives every peer the evidence, so that each doctor can report it.
        if (_guard.StopIfRefused(_log))
            SendToAll(Comparison());
    }

    private Compare Comparison() => new(_guard.Self, Report, MarksInUse(_guard.Self.Id));

    /// <summary>The marks of one disk, of the replicas and of the running nodes. Replaced disks are not passed on.</summary>
    private List<KnownMark> MarksInUse(ReplicaId disk)
    {
        var replicas = (_guard.Replicas ?? Configuration.None).Members.Select(replica => replica.Id);
        HashSet<ReplicaId> inUse = [disk, .. replicas, .. _nodes.Nodes.Select(ReplicaNodes.IdOf)];
        return [.. _admission.Marks.Where(known => inUse.Contains(known.Disk))];
    }

    /// <summary>The other processes that answer now. Two of them may have the same disk.</summary>
    private IEnumerable<NodeDescription> ConnectedPeers() =>
        from peer in Peers()
        where _reachable.IsReachable(peer.Address) || _nodes.Contacts.Any(contact => contact.Node.Uid == peer.Node.Uid)
        select peer.Node;

    /// <summary>Parses the addresses once per change of the directory.</summary>
    private (NodeDescription Node, Address Address)[] Peers()
    {
        var version = _nodes.Version;
        if (version == _peersVersion)
            return _peers;

        var nodes = _nodes.Nodes.Select(node => (Node: node, Address: Address.Parse(node.Address)));
        _peers = [.. nodes.Where(each => !each.Address.Equals(_cluster.SelfAddress))];
        _peersVersion = version;
        return _peers;
    }

    private void SendToAll(IRegistersMessage message)
    {
        var members = _cluster.State.Members
            .Where(member => !member.Address.Equals(_cluster.SelfAddress) && _cluster.IsParticipant(member, _nodes))
            .Select(member => member.Address);
        var contacts = _nodes.Contacts.Select(contact => Address.Parse(contact.Node.Address));
        foreach (var peer in members.Union(contacts))
            ActorAt(peer).Tell(message);
    }

    private static ActorSelection ActorAt(string address) => ActorAt(Address.Parse(address));

    private static ActorSelection ActorAt(Address node) => Context.ActorSelection(new RootActorPath(node) / "user" / Name);

    private sealed record Tick : INoSerializationVerificationNeeded;
}
