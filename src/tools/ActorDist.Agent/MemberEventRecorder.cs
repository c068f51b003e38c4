using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Agent;

/// <summary>Records Akka's membership events for the timeline.</summary>
internal sealed class MemberEventRecorder : ReceiveActor
{
    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly AgentEvents _events;

    public MemberEventRecorder(AgentEvents events)
    {
        _events = events;
        Receive<ClusterEvent.MemberJoined>(change => Record("member-joining", change.Member));
        Receive<ClusterEvent.MemberWeaklyUp>(change => Record("member-joining", change.Member));
        Receive<ClusterEvent.MemberUp>(change => Record("member-up", change.Member));
        Receive<ClusterEvent.MemberLeft>(change => Record("member-leaving", change.Member));
        Receive<ClusterEvent.MemberExited>(change => Record("member-exiting", change.Member));
        Receive<ClusterEvent.MemberDowned>(change => Record("member-down", change.Member));
        Receive<ClusterEvent.MemberRemoved>(change => Record("member-removed", change.Member));
        Receive<ClusterEvent.UnreachableMember>(change =>
        {
            // Otherwise this node has only heard of it by gossip.
            if (!_cluster.FailureDetector.IsAvailable(change.Member.Address))
                Record("phi-rose", change.Member);
            Record("member-unreachable", change.Member);
        });
        Receive<ClusterEvent.ReachableMember>(change =>
        {
            Record("phi-fell", change.Member);
            Record("member-reachable", change.Member);
        });
    }

    public static Props Props(AgentEvents events) =>
        Akka.Actor.Props.Create(() => new MemberEventRecorder(events)).WithDeploy(Deploy.Local);

    protected override void PreStart() => _cluster.Subscribe(
        Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent));

    private void Record(string kind, Member member) => _events.Record(kind, MemberNames.FromAddress(member.Address));
}
