using ActorDist.Cluster.AkkaBindings;
using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Event;

namespace ActorDist.Cluster.Sharding;

/// <summary>
/// After a member's removal, asks the coordinator for the home of each shard that runs on this node. It stops a shard whose home is another
/// member.
/// </summary>
/// <remarks>
/// The allocation is in the memory of a majority. If that majority crashes, the next coordinator allocates running shards again, and Akka
/// never tells their first owners.
/// </remarks>
internal sealed class StrayShardStopper(string typeName) : UntypedActor, IWithTimers
{
    /// <summary>Also the delay of the first question, so that it does not compete with the failover.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly HashSet<string> _unconfirmed = new(StringComparer.Ordinal);

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    private IEnumerable<Member> UpMembers => _cluster.State.Members.Where(member => member.Status is MemberStatus.Up);

    private IEnumerable<string> RunningShards => LocalRegions.Of(Context.System).RunningShards(typeName);

    public static Props Props(string typeName)
    {
        AkkaInternals.Require(nameof(EagerShards.KeepShardsAllocated), static () => ShardHomes.HandOffOrders("0"));
        return Akka.Actor.Props.Create(() => new StrayShardStopper(typeName)).WithDeploy(Deploy.Local);
    }

    /// <inheritdoc />
    protected override void PreStart() => _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));

    /// <inheritdoc />
    protected override void PostStop() => _cluster.Unsubscribe(Self);

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.MemberRemoved:
                Timers.StartSingleTimer(nameof(Check), new Check(IsFirst: true), Interval);
                break;
            case Check check:
                AskForHomes(check.IsFirst);
                break;
            case not null when ShardHomes.ReplyIn(message) is { } home:
                Compare(home.Shard, home.Region.Path.Address);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void AskForHomes(bool isFirst)
    {
        if (isFirst)
            _unconfirmed.UnionWith(RunningShards);
        _unconfirmed.IntersectWith(RunningShards);
        if (_unconfirmed.Count == 0)
            return;
        Timers.StartSingleTimer(nameof(Check), new Check(IsFirst: false), Interval);
        if (UpMembers.Min(Member.AgeOrdering) is not { } oldest)
            return;
        var coordinator = Context.ActorSelection($"{oldest.Address}{AkkaPaths.Coordinator(Context.System, typeName)}");
        foreach (var shard in _unconfirmed)
            coordinator.Tell(ShardHomes.Request(shard), Self);
    }

    private void Compare(string shard, Address home)
    {
        if (home.HasLocalScope)
        {
            _unconfirmed.Remove(shard);
        }
        else if (UpMembers.Any(member => member.Address.Equals(home)) && _unconfirmed.Remove(shard)
            && RunningShards.Contains(shard, StringComparer.Ordinal))
        {
            _log.Warning("Stopping the shard {0}/{1}, because the coordinator has allocated it to {2}", typeName, shard, home);
            foreach (var order in ShardHomes.HandOffOrders(shard))
                ClusterSharding.Get(Context.System).ShardRegion(typeName).Tell(order, Context.System.IgnoreRef);
        }
    }

    private sealed record Check(bool IsFirst) : INoSerializationVerificationNeeded;
}
