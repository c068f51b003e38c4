using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Sharding;

/// <summary>
/// After a membership change, asks the coordinator for the home of every shard until each is on a member that is Up. The question
/// allocates a shard that has no home. Only the allocator on the oldest node asks, because the coordinator runs there.
/// </summary>
/// <remarks>
/// Akka's coordinator asks itself the same when a region terminates, but ignores the question while it stores that termination.
/// <c>remember-entities</c> would also restart shards, at the price of a replicated write per entity and no idle passivation.
/// </remarks>
internal sealed class ShardAllocator(string typeName, string[] shards) : UntypedActor, IWithTimers
{
    private const int FastAttempts = 30;
    private static readonly TimeSpan FastRetry = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan SlowRetry = TimeSpan.FromSeconds(1);

    /// <summary>Gives the regions of new members time to register, so that the first node does not get all shards.</summary>
    private static readonly TimeSpan JoinDelay = TimeSpan.FromSeconds(2);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly HashSet<string> _pending = new(StringComparer.Ordinal);

    /// <summary>The members that are Up. Built from events, because <c>Cluster.State</c> can lag behind them.</summary>
    private readonly HashSet<Akka.Cluster.Member> _up = [];

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(string typeName, string[] shards)
    {
        AkkaInternals.Require(nameof(EagerShards.KeepShardsAllocated), static () => ShardHomes.Request("0"));
        return Akka.Actor.Props.Create(() => new ShardAllocator(typeName, shards)).WithDeploy(Deploy.Local);
    }

    /// <inheritdoc />
    protected override void PreStart() => _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));

    /// <inheritdoc />
    protected override void PostStop() => _cluster.Unsubscribe(Self);

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.MemberUp up:
                _up.Add(up.Member);
                CheckAll(nameof(JoinDelay), JoinDelay);
                break;
            case ClusterEvent.IMemberEvent changed:
                _up.Remove(changed.Member);
                if (changed is ClusterEvent.MemberRemoved)
                    CheckAll(nameof(Attempt), FastRetry);
                break;
            case Attempt attempt:
                AskForHomes(attempt.Number);
                break;
            case not null when ShardHomes.ReplyIn(message) is { } home:
                // Accept the home only if its member is Up, because the coordinator may not know of the removal yet and still name the dead
                // node.
                var address = home.Region.Path.Address;
                if (address.HasLocalScope || _up.Any(member => member.Address.Equals(address)))
                    _pending.Remove(home.Shard);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>
    /// Schedules a check of all shards. Joins use a separate timer, so that they do not delay the recovery from a removal.
    /// </summary>
    private void CheckAll(string timer, TimeSpan delay) => Timers.StartSingleTimer(timer, new Attempt(0), delay);

    private void AskForHomes(int attempt)
    {
        if (attempt == 0)
            _pending.UnionWith(shards);
        var self = _up.FirstOrDefault(member => member.UniqueAddress.Equals(_cluster.SelfUniqueAddress));
        if (_pending.Count == 0 || self is null || _up.Any(member => member.IsOlderThan(self)))
            return;
        var coordinator = Context.ActorSelection(AkkaPaths.Coordinator(Context.System, typeName));
        foreach (var shard in _pending)
            coordinator.Tell(ShardHomes.Request(shard), Self);
        Timers.StartSingleTimer(nameof(Attempt), new Attempt(attempt + 1), attempt < FastAttempts ? FastRetry : SlowRetry);
    }

    private sealed record Attempt(int Number) : INoSerializationVerificationNeeded;
}
