using System.Diagnostics;
using ActorDist.Cluster.AkkaBindings;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Stops this node if it is on the losing side of a partition, before the resolver moves its shards. It polls, because the cluster's
/// state lags the event that announces it.
/// </summary>
internal sealed class EarlyMinorityActor : UntypedActor, IWithTimers
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "early-minority";

    private const string TickKey = "tick";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestGap = 4 * Interval;
    private static readonly TimeSpan EndingInterval = TimeSpan.FromMilliseconds(50);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private readonly EarlyMinority _rule;
    private readonly bool _hurries;
    private bool _isEnding;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public EarlyMinorityActor(TimeSpan after, bool hurries)
    {
        _rule = new EarlyMinority(after, LongestGap);
        _hurries = hurries;
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Creates the actor's props.</summary>
    /// <param name="after">How long the node stays in a minority before it stops.</param>
    /// <param name="hurries">Whether to trigger Akka's periodic steps, so that the node stops sooner.</param>
    public static Props Props(TimeSpan after, bool hurries) =>
        Akka.Actor.Props.Create(() => new EarlyMinorityActor(after, hurries)).WithDeploy(Deploy.Local);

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
            if (_cluster.SelfMember.Status == MemberStatus.Down)
                ShutDown();
            return;
        }

        var status = _cluster.SelfMember.Status;
        var isJoining = status is MemberStatus.Joining or MemberStatus.WeaklyUp;
        var now = Stopwatch.GetElapsedTime(_startedAt);
        if (!isJoining && status is not (MemberStatus.Up or MemberStatus.Leaving))
            return;
        var reason = ReplicaMembership.Get(Context.System).ResolvesPartitions ? CheckLinks(isJoining, now) : CountHeard(isJoining, now);
        if (reason is null)
            return;
        _isEnding = true;
        _log.Warning("{Reason} Shutting down before the majority takes over", reason);
        _cluster.Down(_cluster.SelfAddress);
        Timers.StartPeriodicTimer(TickKey, Tick.Instance, EndingInterval);
    }

    /// <summary>Starts the shutdown now. Akka's wait for the minority to see the Down status would shorten the safety margin.</summary>
    private void ShutDown()
    {
        _ = CoordinatedShutdown.Get(Context.System).Run(CoordinatedShutdown.ClusterDowningReason.Instance);

        // The shutdown waits for the cluster daemon, which stops only after one or more leader steps. Requests fail meanwhile.
        if (_hurries)
            Context.ActorSelection(AkkaPaths.ClusterDaemon).Tell(AkkaTicks.LeaderActions);
    }

    private string? CheckLinks(bool isJoining, TimeSpan now)
    {
        var partition = SeenPartition.Of(_cluster)?.ForEarlyStop();
        // Akka announces a shutdown only after the shard hand-off, which a broken link stalls. The link's other end must know in time.
        var isStopping = CoordinatedShutdown.Get(Context.System).ShutdownReason is not null;
        if (isStopping && partition is { HasConfirmedLinks: true } && _cluster.SelfMember.Status is MemberStatus.Up)
            _cluster.Leave(_cluster.SelfAddress);
        return _rule.HasLasted(partition is { ExcludesSelf: true }, isJoining, now) ? partition!.Describe() : null;
    }

    /// <summary>
    /// Checks for a minority by counting the members that this node hears. Only a clear minority stops early, because another resolver
    /// could pick different survivors of a partial partition.
    /// </summary>
    private string? CountHeard(bool isJoining, TimeSpan now)
    {
        var members = _cluster.State.Members.Where(Counts).OrderBy(member => member.Address, Akka.Cluster.Member.AddressOrdering).ToList();
        var heard = members.Where(IsHeard).Select(member => member.UniqueAddress).ToHashSet();
        var voters = ReplicaMembership.Get(Context.System).Voters([.. members.Select(member => member.UniqueAddress)], heard.Contains);
        Hearing[] hearings = [.. voters.Select(voter => new Hearing(EvidenceActor.KeyOf(voter), heard.Contains(voter)))];
        var mustStop = isJoining ? _rule.LookWhileJoining(hearings, now) : _rule.Look(hearings, now);
        if (!mustStop)
            return null;

        var counted = voters.Count < members.Count ? "replicas" : "members";
        return $"This node reaches only a minority ({voters.Count(heard.Contains)} of {voters.Count} {counted}).";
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
