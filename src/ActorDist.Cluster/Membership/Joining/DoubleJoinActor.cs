using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>
/// Restarts a node whose previous process is a member too. That happens if two members admit the two processes before they gossip.
/// Akka detects failures and downs members by address, so it cannot remove only the dead one.
/// </summary>
internal sealed class DoubleJoinActor : ReceiveActor
{
    public const string Name = "double-join";

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);

    public DoubleJoinActor(Action<Exception> onFatal) => Receive<ClusterEvent.IMemberEvent>(change =>
    {
        if (!IsPreviousProcess(change.Member))
            return;
        onFatal(new StartAgainException("The node is restarting to rejoin the cluster: its previous process was admitted too."));
        Context.Stop(Self);
    });

    public static Props Props(Action<Exception> onFatal) =>
        Akka.Actor.Props.Create(() => new DoubleJoinActor(onFatal)).WithDeploy(Deploy.Local);

    protected override void PreStart() => _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private bool IsPreviousProcess(Member member) => member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up
        && member.Address.Equals(_cluster.SelfAddress) && !member.UniqueAddress.Equals(_cluster.SelfUniqueAddress);
}
