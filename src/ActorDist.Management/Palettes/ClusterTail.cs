using ActorDist.Cluster.Commands;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Palettes;

/// <summary>Streams membership events to a client, starting with the current members.</summary>
internal sealed class ClusterTail : ReceiveActor
{
    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly IActorRef _client;

    public ClusterTail(IActorRef client)
    {
        _client = client;
        Receive<ClusterEvent.IMemberEvent>(e => Write(MemberRow.StatusName(e.Member.Status), e.Member));
        Receive<ClusterEvent.UnreachableMember>(e => Write("unreachable", e.Member));
        Receive<ClusterEvent.ReachableMember>(e => Write("reachable", e.Member));
        Receive<ClusterEvent.LeaderChanged>(e =>
            Write("leader", e.Leader, e.Leader is null ? "none" : MemberNames.Of(_cluster.State, e.Leader)));
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public static Props Props(IActorRef client) => Akka.Actor.Props.Create(() => new ClusterTail(client)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_client);
        _cluster.Subscribe(
            Self,
            ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent), typeof(ClusterEvent.LeaderChanged));
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private void Write(string happened, Member member) => Write(happened, member.Address, MemberNames.Of(member));

    private void Write(string happened, Address? address, string name)
    {
        var time = DateTimeOffset.UtcNow;
        var member = address?.ToString() ?? "none";
        _client.Tell(new CommandResponse(
            $"{time:HH:mm:ss.fff} | {member} | {happened}",
            final: false,
            data: new { Time = time, Address = member, Event = happened }).OnTerminal(() => $"{time:HH:mm:ss.fff}  {name}  {happened}"));
    }
}
