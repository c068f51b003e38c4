using ActorDist.Cluster.AkkaBindings;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Restarts the node if <see cref="FailedJoinRule"/> says so.</summary>
internal sealed class FailedJoinActor : ReceiveActor, IWithTimers
{
    public const string Name = "failed-join";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly FailedJoinRule _rule = new();
    private readonly Action<Exception> _onFatal;

    public FailedJoinActor(Action<Exception> onFatal)
    {
        _onFatal = onFatal;
        Receive<ClusterEvent.IMemberEvent>(change => RestartFor(_rule.SawMember(IsPreviousProcess(change.Member))));
        Receive<ThisActorSystemQuarantinedEvent>(by => RestartFor(_rule.QuarantinedBy(HostAndPort(by.RemoteAddress))));
        Receive<AssociationErrorEvent>(OnConnectionError);
        Receive<Check>(_ => OnCheck());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <param name="onFatal">Restarts the node.</param>
    public static Props Props(Action<Exception> onFatal) =>
        Akka.Actor.Props.Create(() => new FailedJoinActor(onFatal)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        Context.System.EventStream.Subscribe<ThisActorSystemQuarantinedEvent>(Self);
        Context.System.EventStream.Subscribe<AssociationErrorEvent>(Self);
        Timers.StartPeriodicTimer(nameof(Check), new Check(), Interval);
    }

    protected override void PostStop()
    {
        _cluster.Unsubscribe(Self);
        Context.System.EventStream.Unsubscribe(Self);
    }

    private static string HostAndPort(Address peer) => $"{peer.Host}:{peer.Port}";

    private void OnConnectionError(AssociationErrorEvent error)
    {
        if (RemoteEndpoints.HasReachedQuarantinedPeer(error))
            RestartFor(_rule.Rejected(HostAndPort(error.RemoteAddress)));
    }

    private void OnCheck()
    {
        if (_cluster.SelfMember.Status is MemberStatus.Up)
        {
            Timers.CancelAll();
            return;
        }

        var isIgnored = IsIgnored();
        var isOnLosingSide = isIgnored && SeenPartition.Of(_cluster) is { ExcludesSelf: true };
        RestartFor(_rule.Check(isIgnored, isOnLosingSide));
    }

    private void RestartFor(string? reason)
    {
        if (reason is null)
            return;

        _onFatal(new StartAgainException($"The node is restarting to rejoin the cluster: {reason}."));
        Context.Stop(Self);
    }

    private bool IsPreviousProcess(Member member) => member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up
        && PreviousProcess.Is(member, _cluster.SelfUniqueAddress);

    private bool IsIgnored()
    {
        var state = _cluster.State;
        var detector = _cluster.FailureDetector;
        var answering = state.Members.Where(member => member.Status is MemberStatus.Up).Select(member => member.Address)
            .Where(address => detector.IsMonitoring(address) && detector.IsAvailable(address)).ToList();
        var isJoining = _cluster.SelfMember.Status is MemberStatus.Joining or MemberStatus.WeaklyUp;
        return isJoining && answering.Count > 0 && !state.SeenBy.Overlaps(answering);
    }

    private sealed record Check : INoSerializationVerificationNeeded;
}
