using System.Diagnostics;
using System.Net;
using ActorDist.Cluster.Membership.Acceleration;
using ActorDist.Core;
using ActorDist.Core.Membership;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;
using static ActorDist.Cluster.Membership.Evidence.EvidenceMessages;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Runs <see cref="CrashEvidence"/> on a member. Feeds it closed connections and failure detector events, and carries out its probes, votes
/// and downing decisions. Logs which nodes voted and decided.
/// </summary>
internal sealed class EvidenceActor : UntypedActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "crash-evidence";

    private const string WakeKey = "wake";
    private const int WarnAfterAttempts = 10;
    private static readonly TimeSpan DescriptionPoll = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LocateRetry = TimeSpan.FromSeconds(1);
    private readonly Dictionary<MemberKey, IPEndPoint> _helloAddresses = [];
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly NodeDirectory _directory;
    private readonly Func<string, bool> _isConnectable;
    private readonly bool _hurries;
    private readonly Dictionary<UniqueAddress, Akka.Cluster.Member> _members = [];
    private readonly HashSet<UniqueAddress> _unreachable = [];
    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private readonly MemberKey _self;
    private readonly CrashEvidence _evidence;
    private readonly EvidenceLog _rows;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public EvidenceActor(NodeDirectory directory, Func<string, bool> isConnectable, bool hurries)
    {
        _directory = directory;
        _isConnectable = isConnectable;
        _hurries = hurries;
        _self = KeyOf(_cluster.SelfUniqueAddress);
        _evidence = new CrashEvidence(_self, new EvidenceOptions()) { Voters = Voters };
        _rows = new EvidenceLog(EvidenceBoard.Get(Context.System), NameOf, _log, Context.System.EventStream.Publish)
        {
            IsLeaving = IsLeaving,
        };
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => Stopwatch.GetElapsedTime(_startedAt);

    /// <summary>Creates the actor's props.</summary>
    /// <param name="directory">Provides the members' hello addresses.</param>
    /// <param name="isConnectable">Whether the link to a named node currently allows connections.</param>
    /// <param name="hurries">Whether to speed up the removal of members that this actor downs.</param>
    public static Props Props(NodeDirectory directory, Func<string, bool> isConnectable, bool hurries) =>
        Akka.Actor.Props.Create(() => new EvidenceActor(directory, isConnectable, hurries)).WithDeploy(Deploy.Local);

    /// <summary>Converts a unique address to the key used by crash detection.</summary>
    public static MemberKey KeyOf(UniqueAddress address) => new(address.Address.ToString(), address.Uid);

    /// <inheritdoc />
    protected override void PreStart()
    {
        _cluster.Subscribe(
            Self,
            ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.IMemberEvent),
            typeof(ClusterEvent.IReachabilityEvent));
        Context.System.EventStream.Subscribe<DisassociatedEvent>(Self);
        Context.System.EventStream.Subscribe<AssociationErrorEvent>(Self);
    }

    /// <inheritdoc />
    protected override void PostStop()
    {
        _cluster.Unsubscribe(Self);
        Context.System.EventStream.Unsubscribe(Self);
    }

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.IMemberEvent change:
                Apply(change);
                StepMembers();
                break;
            case ClusterEvent.UnreachableMember { Member: var member }:
                _unreachable.Add(member.UniqueAddress);
                StepMembers();
                break;
            case ClusterEvent.ReachableMember { Member: var member }:
                _unreachable.Remove(member.UniqueAddress);
                StepMembers();
                break;
            case ClusterEvent.IReachabilityEvent:
                break;
            case DisassociatedEvent lost:
                Lose(lost.RemoteAddress, "its connection closed");
                break;
            case AssociationErrorEvent lost:
                Lose(lost.RemoteAddress, "no connection to it could be made");
                break;
            case ProbeEnded probe:
                Step(new EvidenceProtocol.Probed(probe.Member, probe.Attempt, probe.Result));
                break;
            case Vote vote:
                Step(new EvidenceProtocol.VoteReceived(vote.From, vote.About, vote.Finding));
                break;
            case AreYouThere asked when asked.Member == _self:
                Sender.Tell(new HereIAm(_self, asked.Round));
                break;
            case AreYouThere:
                // The question is for another incarnation at this address, so do not answer.
                break;
            case HereIAm { HasExited: true } announcement:
                Step(new EvidenceProtocol.ExitAnnounced(announcement.Member));
                break;
            case HereIAm here:
                Step(new EvidenceProtocol.LifeSign(here.Member, here.Round));
                break;
            case Decision decision:
                Step(new EvidenceProtocol.DecisionReceived(decision.By, decision.About));
                break;
            case Locate locate:
                StartLocating(locate);
                break;
            case Located located:
                FinishLocating(located.Request, located.EndPoint);
                break;
            case Wake:
                Step(EvidenceProtocol.Tick.Instance);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Apply(ClusterEvent.IMemberEvent change)
    {
        if (change is ClusterEvent.MemberRemoved)
        {
            _members.Remove(change.Member.UniqueAddress);
            _helloAddresses.Remove(KeyOf(change.Member.UniqueAddress));
            _unreachable.Remove(change.Member.UniqueAddress);
        }
        else
        {
            var member = change.Member.UniqueAddress;
            if (!_members.ContainsKey(member) && KeyOf(member) != _self)
                Self.Tell(new Locate(member, Attempt: 1));
            _members[member] = change.Member;
        }
    }

    private void StartLocating(Locate request)
    {
        if (!_members.ContainsKey(request.Member))
            return;
        var key = KeyOf(request.Member);
        if (DescriptionOf(key) is not { } node)
        {
            Timers.StartSingleTimer(key, request, DescriptionPoll);
        }
        else if (node.Hello.Length > 0 && HelloLocator.OnLoopback(key, node.Hello) is null)
        {
            _ = HelloLocator.FindAsync(key, node.Hello, CancellationToken.None)
                .PipeTo(Self, success: found => new Located(request, found), failure: _ => new Located(request, EndPoint: null));
        }
    }

    private void FinishLocating(Locate request, IPEndPoint? endPoint)
    {
        if (!_members.ContainsKey(request.Member))
            return;
        var key = KeyOf(request.Member);
        if (endPoint is not null)
        {
            _helloAddresses[key] = endPoint;
            _log.Info("Crash detection for {Node} uses {EndPoint}", NameOf(key), endPoint);
            return;
        }

        if (request.Attempt == WarnAfterAttempts)
        {
            _log.Warning(
                "The crash probe port of {Node} ({Hello}) does not answer, so failover will be slow. Check DNS and the firewall",
                NameOf(key),
                DescriptionOf(key)?.Hello);
        }

        Timers.StartSingleTimer(key, request with { Attempt = request.Attempt + 1 }, LocateRetry);
    }

    /// <summary>Finds a member's description by address and UID. The address is not enough, because a restarted node reuses it.</summary>
    private NodeDescription? DescriptionOf(MemberKey member) => _directory.Members.FirstOrDefault(node =>
        string.Equals(node.Address, member.Address, StringComparison.Ordinal) && node.Uid == member.Uid);

    private void StepMembers()
    {
        var members = _members.Values.OrderBy(member => member.Address, Akka.Cluster.Member.AddressOrdering);
        Step(new EvidenceProtocol.MembersChanged([.. members.Select(StandingOf)]));
    }

    private MemberStanding StandingOf(Akka.Cluster.Member member)
    {
        var isCounted = member.Status is MemberStatus.Up or MemberStatus.Leaving or MemberStatus.Exiting;
        return new MemberStanding(KeyOf(member.UniqueAddress), isCounted, _unreachable.Contains(member.UniqueAddress))
        {
            IsExiting = member.Status is MemberStatus.Exiting,
        };
    }

    private IReadOnlyList<MemberKey> Voters(IReadOnlyList<MemberKey> members, IReadOnlySet<MemberKey> refused) =>
    [
        .. ReplicaMembership.Get(Context.System)
            .Voters([.. _members.Keys.Where(member => members.Contains(KeyOf(member)))], member => refused.Contains(KeyOf(member)))
            .Select(KeyOf),
    ];

    private void Lose(Address address, string reason)
    {
        foreach (var member in _members.Keys.Where(member => member.Address.Equals(address)).ToArray())
            Step(new EvidenceProtocol.ConnectionLost(KeyOf(member), reason));
    }

    private void Step(EvidenceProtocol.Input input)
    {
        var outputs = _evidence.Step(input, Now);

        // Record the events before sending, so that a vote or decision is logged here before any peer receives it.
        _rows.Show(_evidence.Reports);
        foreach (var output in outputs)
        {
            switch (output)
            {
                case EvidenceProtocol.Probe probe:
                    Look(probe);
                    break;
                case EvidenceProtocol.AskForLife ask:
                    Tell(ask.Member, new AreYouThere(ask.Member, ask.Round));
                    break;
                case EvidenceProtocol.CastVote cast:
                    TellAll(new Vote(_self, cast.About, cast.Finding));
                    break;
                case EvidenceProtocol.TerminateAndDown down:
                    TerminateAndDown(down.Member);
                    break;
            }
        }

        if (_evidence.NextTick is { } next)
            Timers.StartSingleTimer(WakeKey, Wake.Instance, next > Now ? next - Now : TimeSpan.Zero);
        else
            Timers.Cancel(WakeKey);
    }

    private IPEndPoint? HelloAddressOf(MemberKey member)
    {
        if (DescriptionOf(member) is not { } node || !_isConnectable(node.Name))
            return null;
        return _helloAddresses.GetValueOrDefault(member) ?? HelloLocator.OnLoopback(member, node.Hello);
    }

    private void Look(EvidenceProtocol.Probe probe)
    {
        // If the address is unknown or an injected fault has cut the link, behave as if the probe timed out.
        var endPoint = HelloAddressOf(probe.Member);
        var look = endPoint is null ? Task.FromResult(ProbeResult.Ambiguous) : HelloProbe.LookAsync(endPoint, probe.Member);
        _ = look.PipeTo(
            Self,
            success: result => new ProbeEnded(probe.Member, probe.Attempt, result),
            failure: _ => new ProbeEnded(probe.Member, probe.Attempt, ProbeResult.Ambiguous));
    }

    /// <summary>
    /// Quarantines and downs a crashed member. The leader removes a Down member only if it is also unreachable or terminated, and the
    /// quarantine marks it terminated without waiting for the failure detector. Akka does the same when a new incarnation joins. Only the
    /// deciding node changes the gossip, because concurrent versions would have to be merged first.
    /// </summary>
    private void TerminateAndDown(MemberKey key)
    {
        if (_members.Keys.FirstOrDefault(member => KeyOf(member) == key) is not { } victim)
            return;
        BranchProbe.Reached(RareBranch.CrashProven);
        Context.System.EventStream.Publish(new QuarantinedEvent(victim.Address, victim.Uid));
        _cluster.Down(victim.Address);
        TellAll(new Decision(_self, key));
        if (_hurries)
            Context.ActorOf(RemovalAccelerator.Props(victim));
    }

    private void TellAll(IMessage message)
    {
        foreach (var member in _members.Keys)
        {
            if (!member.Equals(_cluster.SelfUniqueAddress))
                Peer(member.Address).Tell(message);
        }
    }

    private void Tell(MemberKey key, IMessage message)
    {
        if (_members.Keys.FirstOrDefault(member => KeyOf(member) == key) is { } member)
            Peer(member.Address).Tell(message);
    }

    private static ActorSelection Peer(Address address) => Context.ActorSelection(new RootActorPath(address) / "user" / Name);

    private bool IsLeaving(MemberKey key) =>
        _members.Values.Any(member => KeyOf(member.UniqueAddress) == key && member.Status is MemberStatus.Leaving or MemberStatus.Exiting);

    private string NameOf(MemberKey key)
    {
        var member = _members.Values.FirstOrDefault(other => KeyOf(other.UniqueAddress) == key);
        return member is not null && NodeDirectory.NameOf(member) is { Length: > 0 } name ? name : key.Address;
    }

    private sealed record Locate(UniqueAddress Member, int Attempt) : INoSerializationVerificationNeeded;

    private sealed record Located(Locate Request, IPEndPoint? EndPoint) : INoSerializationVerificationNeeded;
}
