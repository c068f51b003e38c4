using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Acceleration;

/// <summary>
/// After a member's removal, makes local shard regions and coordinators retry with exponential backoff. Each learns of the removal
/// independently, and a message that arrives too early would otherwise wait for the next <c>retry-interval</c>. It also ends a rebalance
/// whose hand-off order cannot be delivered.
/// </summary>
internal sealed class ShardAccelerator : UntypedActor, IWithTimers
{
    /// <summary>The number of retries. The last is 1.4 s after the removal.</summary>
    private const int Nudges = 10;

    private const double Growth = 1.4;
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(20);
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props() => Akka.Actor.Props.Create<ShardAccelerator>().WithDeploy(Deploy.Local);

    /// <inheritdoc />
    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));
        Context.System.EventStream.Subscribe<DeadLetter>(Self);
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
            case ClusterEvent.MemberRemoved { Member.UniqueAddress: var member } when !member.Equals(_cluster.SelfUniqueAddress):
                Schedule(0);
                break;
            case DeadLetter { Sender.Path.Address.HasLocalScope: true } lost when AkkaTicks.HandOff.IsInstanceOfType(lost.Message):
                // If a shard's owner crashes as a rebalance begins, Akka still sends it this order, and the shard waits for
                // handoff-timeout.
                lost.Sender.Tell(ReceiveTimeout.Instance);
                break;
            case RetryTick { Number: var number }:
                // Request shard locations only every other time, because it costs one message per shard.
                TellSharding(number % 2 == 0 ? AkkaTicks.RegisterRetry : AkkaTicks.RegionRetry);
                // Signal several times, because a region or coordinator with a stale view routes the resend to the dead member again.
                if (number % 4 == 1)
                    Removals.Get(Context.System).Announce();
                if (number + 1 < Nudges)
                    Schedule(number + 1);
                break;
        }
    }

    private static void TellSharding(object forRegions)
    {
        Context.ActorSelection(AkkaPaths.AllCoordinators(Context.System)).Tell(AkkaTicks.CoordinatorReady);
        foreach (var type in ClusterSharding.Get(Context.System).ShardTypeNames)
            Context.ActorSelection(AkkaPaths.Region(Context.System, type)).Tell(forRegions);
    }

    private void Schedule(int number) =>
        Timers.StartSingleTimer(nameof(RetryTick), new RetryTick(number), FirstPause * Math.Pow(Growth, number));

    private sealed record RetryTick(int Number);
}
