using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>
/// Restarts a node whose join never reached the cluster, because the member that welcomed it had been removed or died at once.
/// The others answer its heartbeats but ignore its gossip, so Akka neither admits it nor downs it.
/// </summary>
internal sealed class LostJoinActor : ReceiveActor, IWithTimers
{
    public const string Name = "lost-join";

    private const int MaxIgnoredChecks = 15;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private int _ignoredChecks;

    public LostJoinActor(Action<Exception> onFatal)
    {
        Receive<Check>(_ => _cluster.SelfMember.Status is MemberStatus.Up, _ => Context.Stop(Self));
        Receive<Check>(_ =>
        {
            _ignoredChecks = IsIgnored() ? _ignoredChecks + 1 : 0;

            // The removed member may have downed the others in this node's gossip. Restart before that makes this node shut down.
            var isAboutToShutDown = _ignoredChecks > 2 && SeenPartition.Of(_cluster) is { ExcludesSelf: true };
            if (_ignoredChecks == MaxIgnoredChecks || isAboutToShutDown)
            {
                onFatal(new StartAgainException(
                    "The node is restarting to rejoin the cluster: the members that it reaches never learned of its join."));
            }
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(Action<Exception> onFatal) =>
        Akka.Actor.Props.Create(() => new LostJoinActor(onFatal)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Check), new Check(), Interval);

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
