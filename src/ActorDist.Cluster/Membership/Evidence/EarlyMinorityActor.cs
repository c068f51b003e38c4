using System.Diagnostics;
using ActorDist.Core;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Tells the lifecycle if this node is on the losing side of a partition, before the resolver moves its shards. It polls, because the
/// cluster's state lags the event that announces it.
/// </summary>
internal sealed class EarlyMinorityActor : UntypedActor, IWithTimers
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "early-minority";

    private const string TickKey = "tick";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestGap = 4 * Interval;

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private readonly EarlyMinority _rule;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public EarlyMinorityActor(TimeSpan after) => _rule = new EarlyMinority(after, LongestGap);

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Creates the actor's props.</summary>
    /// <param name="after">How long the node stays in a minority before it stops.</param>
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

        var status = _cluster.SelfMember.Status;
        var isJoining = status is MemberStatus.Joining or MemberStatus.WeaklyUp;
        var now = Stopwatch.GetElapsedTime(_startedAt);
        if (!isJoining && status is not (MemberStatus.Up or MemberStatus.Leaving))
            return;
        var reason = ReplicaMembership.Get(Context.System).ResolvesPartitions ? CheckLinks(isJoining, now) : CountHeard(isJoining, now);
        if (reason is not null)
            Context.System.EventStream.Publish(new LifecycleInput.LostMajority(reason));
    }

    private string? CheckLinks(bool isJoining, TimeSpan now)
    {
        var partition = SeenPartition.Of(_cluster)?.ForEarlyStop();
        if (partition is { HasConfirmedLinks: true })
        {
            BranchProbe.Reached(RareBranch.BrokenLinkConfirmed);
            Context.System.EventStream.Publish(new LifecycleInput.LinkBroken());
        }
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
