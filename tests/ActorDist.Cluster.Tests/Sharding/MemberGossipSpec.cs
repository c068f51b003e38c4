using System.Threading.Channels;
using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Sharding;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Sharding;

[Slow]
public sealed class MemberGossipSpec : IAsyncDisposable
{
    private const string Name = "replicator";

    private readonly List<ActorSystem> _systems = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        foreach (var system in _systems)
            await system.Terminate().WaitAsync(Eventually.Patience);
    }

    [Fact]
    public async Task A_replicator_starts_an_exchange_of_gossip_with_its_fellow_member_but_not_with_another_cluster()
    {
        var sender = await StartAsync(seed: null);
        var member = Record(await StartAsync(sender.SelfAddress));
        var stranger = await StartAsync(seed: null);
        var ofStranger = Record(stranger);
        var type = typeof(DistributedData).Assembly.GetType("Akka.DistributedData.Replicator", throwOnError: true);
        var replicator = sender.System.ActorOf(Props.Create(type, ReplicatorSettings.Create(sender.System)), Name);

        var status = await NextAsync(member);
        Assert.Equal(ReplicatorWire.Kind.Status, ReplicatorWire.KindOf(status));

        var target = sender.System.ActorSelection($"{stranger.SelfAddress}/user/{Name}");
        target.Tell(status, replicator);
        target.Tell("later", replicator);
        Assert.Equal("later", await NextAsync(ofStranger));
    }

    private static Task<object> NextAsync(ChannelReader<object> received) =>
        received.ReadAsync(Cancel).AsTask().WaitAsync(Eventually.Patience, Cancel);

    /// <summary>The messages that pass the mailbox of an actor in the replicator's place.</summary>
    private static ChannelReader<object> Record(AkkaCluster node)
    {
        var received = Channel.CreateUnbounded<object>();
        node.System.ActorOf(Props.Create(() => new Recorder(received.Writer)).WithDispatcher(nameof(MemberGossipMailbox)), Name);
        return received.Reader;
    }

    private async Task<AkkaCluster> StartAsync(Address? seed)
    {
        var config = Akka.Configuration.ConfigurationFactory.ParseString($$"""
            akka { loglevel = OFF, actor.provider = cluster, coordinated-shutdown.run-by-actor-system-terminate = off }
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster.distributed-data.gossip-interval = 100ms
            {{nameof(MemberGossipMailbox)}}.mailbox-type = "{{typeof(MemberGossipMailbox).AssemblyQualifiedName}}"
            """);
        var system = ActorSystem.Create("gossip", config.WithFallback(DistributedData.DefaultConfig()));
        _systems.Add(system);
        var cluster = AkkaCluster.Get(system);
        cluster.Join(seed ?? cluster.SelfAddress);
        await Eventually.HoldsAsync(() => cluster.SelfMember.Status is MemberStatus.Up);
        return cluster;
    }

    private sealed class Recorder(ChannelWriter<object> received) : UntypedActor
    {
        protected override void OnReceive(object message) => received.TryWrite(message);
    }
}
