using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>
/// Connects a restarted node to its peers without waiting for Akka, which admits no new process of a member while any other member is
/// unreachable. A node greets its peers until it is Up, so a healthy cluster sends no greetings.
/// </summary>
internal sealed class GreetingActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "replica-greeting";

    /// <summary>A peer that stays silent is greeted less often, because Akka logs each failed attempt to connect.</summary>
    private const int EagerRounds = 20, RoundsPerRetry = 6;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan ShortInterval = TimeSpan.FromMilliseconds(100);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Contacts _contacts = new();
    private readonly Dictionary<string, string> _refusals = new(StringComparer.Ordinal);
    private readonly ReplicaEngine _engine;
    private readonly NodeDirectory _directory;
    private readonly PeersFile _savedPeers;
    private long _rounds;

    public GreetingActor(ReplicaEngine engine, NodeDirectory directory, PeersFile savedPeers)
    {
        _engine = engine;
        _directory = directory;
        _savedPeers = savedPeers;
        Receive<Tick>(_ => OnTick());
        Receive<Greeting>(OnGreeting);
        Receive<RepeatAnswers>(_ => OnRepeatAnswers());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private bool IsWaitingToBeUp => _cluster.SelfMember.Status is MemberStatus.Removed or MemberStatus.Joining or MemberStatus.WeaklyUp;

    public static Props Props(ReplicaEngine engine, NodeDirectory directory, PeersFile savedPeers) =>
        Akka.Actor.Props.Create(() => new GreetingActor(engine, directory, savedPeers)).WithDeploy(Deploy.Local);

    protected override void PreStart() => ScheduleTick();

    private void OnTick()
    {
        PublishContacts();
        if (IsWaitingToBeUp || _directory.Contacts.Count > 0)
            ScheduleTick();
        if (!IsWaitingToBeUp || OwnDescription() is not { } self)
            return;

        _rounds++;
        var greetsSilentPeers = _rounds <= EagerRounds || _rounds % RoundsPerRetry == 0;
        if (_rounds > EagerRounds && _directory.Contacts.Count > 0)
            BranchProbe.Reached(RareBranch.OutsiderGreeted);
        var contacts = _directory.Contacts.Select(contact => Address.Parse(contact.Node.Address));
        foreach (var peer in greetsSilentPeers ? contacts.Union(KnownPeers()) : contacts)
            Greet(self, peer, isAnswer: false);
    }

    private void OnGreeting(Greeting greeting)
    {
        if (OwnDescription() is not { } self)
            return;

        var peer = greeting.Node;
        if (Contacts.Refusal(self, peer) is { } refusal)
        {
            if (!string.Equals(_refusals.GetValueOrDefault(peer.Address), refusal, StringComparison.Ordinal))
                _log.Warning("{Peer} cannot vote together with this node: {Refusal}", peer.Name, refusal);
            _refusals[peer.Address] = refusal;
            return;
        }

        var isNew = _contacts.Hear(self, greeting, Environment.TickCount64);
        PublishContacts();
        ScheduleTick();
        ScheduleAnswers();

        // The first answer is confirmed at once, so that the peer learns that the link works in both directions.
        if (!greeting.IsAnswer || isNew)
            Greet(self, Address.Parse(peer.Address), isAnswer: true);
    }

    /// <summary>
    /// The first answers to a restarted peer are lost, because Akka drops all messages for a while after it has lost the old connection.
    /// Clients may be waiting for that peer's vote.
    /// </summary>
    private void OnRepeatAnswers()
    {
        if (OwnDescription() is not { } self)
            return;

        foreach (var peer in _contacts.Unconfirmed(Environment.TickCount64))
            Greet(self, Address.Parse(peer), isAnswer: true);
        ScheduleAnswers();
    }

    /// <summary>Null until the node's listeners are bound, and its disk belongs to a cluster.</summary>
    private NodeDescription? OwnDescription()
    {
        var self = _directory.At(_cluster.SelfAddress);
        var isInCluster = _engine.Replica?.Configuration.Epoch > 0 && self is { ClusterId.Length: > 0 };
        return isInCluster ? self : null;
    }

    /// <summary>The contacts name the members that joined while this node was away.</summary>
    private IEnumerable<Address> KnownPeers() => _savedPeers.Of(_cluster.SelfAddress)
        .Union(LifecycleBoard.Get(Context.System).Status.Seeds.Select(seed => Address.Parse(seed.Text)))
        .Union(_directory.Contacts.SelectMany(contact => contact.Members).Select(Address.Parse))
        .Where(peer => !peer.Equals(_cluster.SelfAddress));

    private void Greet(NodeDescription self, Address peer, bool isAnswer)
    {
        var greeting = new Greeting(
            self,
            isAnswer,
            IsVoting: _engine.Trusted is not null,
            Members: [.. _cluster.State.Members.Select(member => member.Address.ToString())],
            Reaches: [.. _directory.Contacts.Select(contact => contact.Node.Uid)]);
        Context.ActorSelection(new RootActorPath(peer) / "user" / Name).Tell(greeting);
    }

    private void PublishContacts() => _directory.SetContacts(_contacts.Current(Environment.TickCount64));

    private void ScheduleTick()
    {
        // The first greeting leaves as soon as the node can describe itself.
        var isStarting = _rounds == 0 && IsWaitingToBeUp;
        if (!Timers.IsTimerActive(nameof(Tick)))
            Timers.StartSingleTimer(nameof(Tick), new Tick(), isStarting ? ShortInterval : Interval);
    }

    private void ScheduleAnswers()
    {
        if (_contacts.Unconfirmed(Environment.TickCount64).Count > 0 && !Timers.IsTimerActive(nameof(RepeatAnswers)))
            Timers.StartSingleTimer(nameof(RepeatAnswers), new RepeatAnswers(), ShortInterval);
    }

    private sealed record Tick : INoSerializationVerificationNeeded;

    private sealed record RepeatAnswers : INoSerializationVerificationNeeded;
}
