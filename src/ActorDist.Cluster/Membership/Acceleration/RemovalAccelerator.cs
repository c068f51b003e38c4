using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership.Acceleration;

/// <summary>
/// Removes a member downed for a proven crash in three round trips, instead of several gossip and leader intervals. It gossips to all
/// members, triggers the leader after convergence, and gossips again. Do not use it for split-brain decisions, whose safety margin includes
/// those intervals.
/// </summary>
internal sealed class RemovalAccelerator(UniqueAddress crashed) : UntypedActor, IWithTimers
{
    /// <summary>After this time the actor stops, and Akka's regular gossip finishes the removal.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(5);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ActorSelection _core = Context.ActorSelection(AkkaPaths.ClusterDaemon);
    private IReadOnlySet<Address> _seenBy = new HashSet<Address>();

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(UniqueAddress crashed) =>
        Akka.Actor.Props.Create(() => new RemovalAccelerator(crashed)).WithDeploy(Deploy.Local);

    /// <inheritdoc />
    protected override void PreStart()
    {
        _cluster.Subscribe(
            Self,
            ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.MemberDowned),
            typeof(ClusterEvent.MemberRemoved),
            AkkaTicks.SeenChanged);
        Timers.StartSingleTimer(nameof(Longest), ReceiveTimeout.Instance, Longest);
    }

    /// <inheritdoc />
    protected override void PostStop() => _cluster.Unsubscribe(Self);

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.IMemberEvent { Member.UniqueAddress: var member } when member.Equals(crashed):
                GossipToAll();
                if (message is ClusterEvent.MemberRemoved)
                    Context.Stop(Self);
                break;
            case ReceiveTimeout:
                Context.Stop(Self);
                break;
            case not ClusterEvent.IMemberEvent:
                Follow(AkkaTicks.Seen(message));
                break;
        }
    }

    private void Follow((bool IsConverged, IReadOnlySet<Address> SeenBy) gossip)
    {
        // Trigger the leader once gossip has converged. If fewer members have seen it than before, there is a new gossip version, so spread
        // that.
        if (gossip.IsConverged)
            _core.Tell(AkkaTicks.LeaderActions);
        else if (!gossip.SeenBy.IsSupersetOf(_seenBy))
            GossipToAll();
        _seenBy = gossip.SeenBy;
    }

    /// <summary>Gossips to every member. No filter is needed, because the cluster daemon skips this node and unreachable members.</summary>
    private void GossipToAll()
    {
        foreach (var member in _cluster.State.Members)
            _core.Tell(AkkaTicks.GossipTo(member.Address));
    }
}
