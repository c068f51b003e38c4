using ActorDist.Cluster.Commands;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Palettes;

/// <summary>
/// Serves <c>cluster leave --wait</c>: makes a member leave, and reports its status changes until it is removed. A node stops getting
/// membership events during its own removal, so that case uses the cluster extension's callback.
/// </summary>
internal sealed class MemberRemovalWatch : ReceiveActor
{
    private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
    private readonly IActorRef _client;
    private readonly Address _address;
    private readonly string _name;

    public MemberRemovalWatch(IActorRef client, Address address)
    {
        _client = client;
        _address = address;
        _name = MemberNames.Of(_cluster.State, address);
        Receive<ClusterEvent.CurrentClusterState>(state =>
        {
            if (!state.Members.Any(m => m.Address.Equals(address)))
                Report("removed", final: true);
        });
        Receive<ClusterEvent.MemberRemoved>(e => e.Member.Address.Equals(address), _ => Report("removed", final: true));
        Receive<ClusterEvent.IMemberEvent>(
            e => e.Member.Address.Equals(address), e => Report(MemberRow.StatusName(e.Member.Status), final: false));
        Receive<SelfRemoved>(_ => Report("removed", final: true));
        Receive<Terminated>(_ => Context.Stop(Self));
        ReceiveAny(_ => { }); // events of other members
    }

    public static Props Props(IActorRef client, Address address) =>
        Akka.Actor.Props.Create(() => new MemberRemovalWatch(client, address)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_client);
        _cluster.Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsSnapshot, typeof(ClusterEvent.IMemberEvent));
        var self = Self;
        if (_address.Equals(_cluster.SelfAddress))
            _cluster.RegisterOnMemberRemoved(() => self.Tell(SelfRemoved.Instance));

        // A leave that came before the subscription could finish its first steps unseen.
        _cluster.Leave(_address);
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private void Report(string step, bool final)
    {
        _client.Tell(new CommandResponse($"{_address} | {step}", final, new { Address = _address.ToString(), Step = step })
            .OnTerminal(() => $"{_name} {step}"));
        if (final)
            Context.Stop(Self);
    }

    private sealed class SelfRemoved : INoSerializationVerificationNeeded
    {
        public static SelfRemoved Instance { get; } = new();
    }
}
