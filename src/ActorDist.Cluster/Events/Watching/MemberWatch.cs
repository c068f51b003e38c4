using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Membership;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Events.Watching;

/// <summary>Records membership changes and the evidence of crashes, each after its cause in Lamport time.</summary>
/// <remarks>
/// Akka's gossip cannot carry a Lamport time. So before a node records a fact that it learned, it asks its peers for their times.
/// A peer answers once it has recorded the facts that it announced. Only the record waits for this, never the failover.
/// </remarks>
internal sealed class MemberWatch : ReceiveActor
{
    private static readonly TimeSpan ClockTimeout = TimeSpan.FromSeconds(1);

    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly NodeEventLog _log;
    private readonly Queue<MembershipFact> _facts = new();
    private readonly List<IActorRef> _askers = [];
    private readonly HashSet<UniqueAddress> _detectedHere = [];
    private bool _isAsking;

    public MemberWatch(NodeEventLog log)
    {
        _log = log;
        Receive<ClusterEvent.IMemberEvent>(OnMemberChanged);
        Receive<ClusterEvent.UnreachableMember>(e => Add(
            new(EventKind.MemberUnreachable, NodeDirectory.NameOf(e.Member)),
            isOwn: HasDecided(e.Member)
                || (!_cluster.FailureDetector.IsAvailable(e.Member.Address) && _detectedHere.Add(e.Member.UniqueAddress))));
        Receive<ClusterEvent.ReachableMember>(e =>
            Add(new(EventKind.MemberReachable, NodeDirectory.NameOf(e.Member)), isOwn: _detectedHere.Remove(e.Member.UniqueAddress)));
        Receive<ClusterEvent.LeaderChanged>(e => Add(new(EventKind.LeaderChanged, NameOf(e.Leader))));
        Receive<EvidenceRow>(row => Add(MembershipFact.Of(row, log.Node)));
        Receive<EventProtocol.Pull>(_ =>
        {
            _askers.Add(Sender);
            Continue();
        });
        Receive<PeerClocks>(clocks =>
        {
            _isAsking = false;
            log.CatchUp(clocks.Latest);
            Record(clocks.Facts);
            Continue();
        });
    }

    private IReadOnlyList<EvidenceRow> Evidence => EvidenceBoard.Get(_cluster.System).Rows;

    public static Props Props(NodeEventLog log) => Akka.Actor.Props.Create(() => new MemberWatch(log)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<EvidenceRow>(Self);
        _cluster.Subscribe(
            Self,
            ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent), typeof(ClusterEvent.LeaderChanged));
    }

    protected override void PostStop()
    {
        Record(_facts.Count);
        Context.System.EventStream.Unsubscribe(Self);
        _cluster.Unsubscribe(Self);
    }

    private static async Task<ulong> ClockOfAsync(ActorSelection peer)
    {
        try
        {
            return (await peer.Ask<EventProtocol.Batch>(EventSource.ClockOnly, ClockTimeout)).Lamport.Time;
        }
        catch (AskTimeoutException)
        {
            // The peer is silent.
            return 0;
        }
    }

    private void OnMemberChanged(ClusterEvent.IMemberEvent e)
    {
        var isLeader = _cluster.SelfAddress.Equals(_cluster.State.Leader);
        var isSelf = e.Member.UniqueAddress.Equals(_cluster.SelfUniqueAddress);
        (EventKind Kind, bool IsOwn)? change = e switch
        {
            ClusterEvent.MemberJoined => (EventKind.MemberJoining, false),
            ClusterEvent.MemberUp => (EventKind.MemberUp, isLeader),
            ClusterEvent.MemberLeft => (EventKind.MemberLeaving, isSelf),
            ClusterEvent.MemberExited => (EventKind.MemberExiting, isLeader),
            ClusterEvent.MemberDowned => (EventKind.MemberDown, isLeader || HasDecided(e.Member)),
            ClusterEvent.MemberRemoved => (EventKind.MemberRemoved, isLeader || isSelf),
            _ => null,
        };
        if (e is ClusterEvent.MemberRemoved)
            _detectedHere.Remove(e.Member.UniqueAddress);
        if (change is var (kind, isOwn))
            Add(new(kind, NodeDirectory.NameOf(e.Member), Detail: e.Member.Address.ToString()), isOwn);
    }

    private bool HasDecided(Member victim) =>
        Evidence.Any(row => row.Uid == victim.UniqueAddress.Uid && string.Equals(row.DecidedBy, _log.Node, StringComparison.Ordinal));

    private void Add(MembershipFact fact, bool isOwn) => Add(fact with { IsAnnounced = isOwn, IsLearned = !isOwn });

    private void Add(MembershipFact? fact)
    {
        if (fact is not null)
            _facts.Enqueue(fact with { Time = _log.Now });
        Continue();
    }

    private void Continue()
    {
        Record(_facts.TakeWhile(fact => !fact.IsLearned).Count());
        if (_facts.Count > 0 && !_isAsking)
            AskPeers(_facts.Count);
        if (_facts.Any(fact => fact.IsAnnounced))
            return;
        _askers.ForEach(asker => asker.Tell(new EventProtocol.Batch(_log.Node, _log.Incarnation, _log.Clock, [])));
        _askers.Clear();
    }

    private void AskPeers(int facts)
    {
        _isAsking = true;
        var state = _cluster.State;
        var silent = Evidence.Where(row => row.RefusedBy.Count > 0 && row.VetoedBy.Count == 0).Select(row => row.Uid).ToHashSet();
        var peers = state.Members.Except(state.Unreachable).Where(member => member.Status is MemberStatus.Up or MemberStatus.Leaving
            && !member.Address.Equals(_cluster.SelfAddress) && !silent.Contains(member.UniqueAddress.Uid));
        _ = Task.WhenAll(peers.Select(peer => ClockOfAsync(Context.ActorSelection(new RootActorPath(peer.Address) / Self.Path.Elements))))
            .PipeTo(Self, success: times => new PeerClocks(times.DefaultIfEmpty().Max(), facts), failure: _ => new PeerClocks(0, facts));
    }

    private void Record(int count)
    {
        while (count-- > 0 && _facts.TryDequeue(out var fact))
            _log.RecordAt(fact.Time, fact.Kind, fact.Subject, fact.From, fact.Detail, fact.Fields);
    }

    private string NameOf(Address? leader) =>
        _cluster.State.Members.FirstOrDefault(member => member.Address.Equals(leader)) is { } member
            ? NodeDirectory.NameOf(member)
            : "none";

    /// <summary>The peers' highest Lamport time, and the number of facts that were queued when it was requested.</summary>
    private sealed record PeerClocks(ulong Latest, int Facts) : INoSerializationVerificationNeeded;
}
