using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace PlainAkka;

/// <summary>Logs membership changes. A killed node becomes unreachable, then Down, then Removed. Only then do its shards move.</summary>
public sealed class ClusterListener : ReceiveActor
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();

    public ClusterListener()
    {
        Receive<ClusterEvent.IMemberEvent>(e => _log.Info("Member {0} is {1}", e.Member.Address.Port, e.Member.Status));
        Receive<ClusterEvent.UnreachableMember>(e => _log.Warning("Member {0} is unreachable", e.Member.Address.Port));
        Receive<ClusterEvent.ReachableMember>(e => _log.Info("Member {0} is reachable again", e.Member.Address.Port));
    }

    protected override void PreStart() => _cluster.Subscribe(
        Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent));

    protected override void PostStop() => _cluster.Unsubscribe(Self);
}
