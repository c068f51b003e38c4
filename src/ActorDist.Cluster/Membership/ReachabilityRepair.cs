using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Publishes the <see cref="ClusterEvent.ReachableMember"/> that Akka omits. A quarantined member is reachable again once the member that
/// quarantined it is removed, but Akka's <c>DiffReachable</c> skips that case. <c>Cluster.State</c>, the split-brain resolver and all
/// other subscribers would treat the member as unreachable forever.
/// </summary>
/// <remarks>
/// This has no mailbox. It runs inside Akka's event publisher, so its event cannot overtake a later change of reachability.
/// </remarks>
[SuppressMessage("Design", "MA0097", Justification = "The ordering is inherited from Akka's actor references.")]
internal sealed class ReachabilityRepair(Akka.Cluster.Cluster cluster) : MinimalActorRef
{
    private readonly HashSet<Member> _unreachable = [];

    public override ActorPath Path { get; } = cluster.System.Provider.TempPath();

    public override IActorRefProvider Provider => cluster.System.Provider;

    public static void Start(ActorSystem system)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        cluster.Subscribe(
            new ReachabilityRepair(cluster),
            ClusterEvent.InitialStateAsEvents,
            typeof(ClusterEvent.IReachabilityEvent),
            typeof(ClusterEvent.MemberRemoved));
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        switch (message)
        {
            case ClusterEvent.UnreachableMember unreachable:
                _unreachable.Add(unreachable.Member);
                break;
            case ClusterEvent.ReachableMember reachable:
                _unreachable.Remove(reachable.Member);
                break;
            case ClusterEvent.MemberRemoved removed:
                _unreachable.Remove(removed.Member);
                if (_unreachable.Count > 0 && !cluster.IsTerminated)
                    cluster.SendCurrentClusterState(this);
                break;
            case ClusterEvent.CurrentClusterState gossip:
                foreach (var member in gossip.Members.Except(gossip.Unreachable).Where(_unreachable.Contains))
                    cluster.System.EventStream.Publish(new ClusterEvent.ReachableMember(member));
                break;
        }
    }
}
