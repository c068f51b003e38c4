using System.Diagnostics;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Looks at an interval whether this node hears no more than a minority, and then ends it. On a tick, because the cluster's state lags
/// the event that announces it.
/// </summary>
internal sealed class EarlyMinorityActor : UntypedActor, IWithTimers
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "early-minority";

    private const string TickKey = "tick";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestGap = 4 * Interval;

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private readonly EarlyMinority _rule;
    private bool _isEnding;

    /// <summary>Made by <see cref="Props"/>.</summary>
    public EarlyMinorityActor(TimeSpan after) => _rule = new EarlyMinority(after, LongestGap);

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    /// <param name="after">How long a minority lasts.</param>
    public static Props Props(TimeSpan after) => Akka.Actor.Props.Create(() => new EarlyMinorityActor(after)).WithDeploy(Deploy.Local);

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(TickKey, Tick.Instance, Interval);

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        if (message is not Tick)
        {
            Unhandled(message);
            return;
        }

        if (_isEnding)
        {
            // By itself the cluster would first wait until the others of the minority have seen it, and take up to a second of the margin.
            if (_cluster.SelfMember.Status == MemberStatus.Down)
                _ = CoordinatedShutdown.Get(Context.System).Run(CoordinatedShutdown.ClusterDowningReason.Instance);
            return;
        }

        Akka.Cluster.Member[] members =
        [
            .. _cluster.State.Members.Where(Counts).OrderBy(member => member.Address, Akka.Cluster.Member.AddressOrdering),
        ];
        var isMember = members.Any(IsSelf);
        if (!isMember && _cluster.SelfMember.Status is not (MemberStatus.Joining or MemberStatus.WeaklyUp))
            return;
        var heard = members.Where(IsHeard).Select(member => member.UniqueAddress).ToHashSet();
        var voters = ReplicaMembership.Get(Context.System).Voters([.. members.Select(member => member.UniqueAddress)], heard.Contains);
        Hearing[] hearings = [.. voters.Select(voter => new Hearing(EvidenceActor.KeyOf(voter), heard.Contains(voter)))];
        var now = Stopwatch.GetElapsedTime(_startedAt);
        if (!(isMember ? _rule.Look(hearings, now) : _rule.LookWhileJoining(hearings, now)))
            return;
        _isEnding = true;
        _log.Warning(
            "This node reaches only a minority ({Heard} of {Members} {Voters}). Shutting down before the majority takes over",
            hearings.Count(hearing => hearing.IsHeard),
            hearings.Length,
            voters.Count < members.Length ? "replicas" : "members");
        _cluster.Down(_cluster.SelfAddress);
    }

    private bool Counts(Akka.Cluster.Member member) =>
        EarlyMinority.Counts(member.Status is MemberStatus.Up or MemberStatus.Leaving, member.Status == MemberStatus.Down, IsHeard(member));

    private bool IsHeard(Akka.Cluster.Member member) => IsSelf(member) || _cluster.FailureDetector.IsAvailable(member.Address);

    private bool IsSelf(Akka.Cluster.Member member) => member.UniqueAddress.Equals(_cluster.SelfUniqueAddress);

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
