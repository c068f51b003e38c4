using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;
using Akka.TestKit.Xunit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace PlainAkka.Tests;

/// <summary>Three nodes in this process, connected over loopback.</summary>
[Trait("speed", "slow")]
public sealed class ClusterTests() : TestKit("akka.test.single-expect-default = 60s")
{
    private const string Hocon = """
        akka.loglevel = OFF
        # Terminate() then stops a node without leaving the cluster or handing off shards.
        akka.coordinated-shutdown.run-by-actor-system-terminate = off
        akka.remote.retry-gate-closed-for = 200ms
        akka.cluster {
          # The test downs the killed node itself, so a slow machine cannot lose a healthy one.
          split-brain-resolver.stable-after = 1h
          down-removal-margin = 100ms
          seed-node-timeout = 1s
          gossip-interval = 200ms
          leader-actions-interval = 200ms
          sharding.retry-interval = 200ms
        }
        """;

    private readonly List<IHost> _hosts = [];
    private readonly List<ActorSystem> _nodes = [];

    [Fact]
    public async Task A_request_executes_twice_if_its_node_is_killed_between_the_two_writes()
    {
        await StartClusterAsync();
        var (finished, interrupted) = (new ScaleUp("finished", 10), new ScaleUp("interrupted", 2));
        await RetryAsync<RequestEntity, Scaled>(finished);

        // Stop the second request after it has added its servers and before it writes its record.
        var stores = _nodes.ToDictionary(node => node, node => ActorRegistry.For(node).Get<Replica>());
        foreach (var (node, store) in stores)
            UseStore(node, node.ActorOf(Props.Create(() => new PutInterceptor(store, TestActor))));
        await AwaitAssertAsync(() =>
        {
            ActorRegistry.For(_nodes[0]).Get<RequestEntity>().Tell(interrupted, ActorRefs.NoSender);
            Assert.True(HasMessages);
        });
        var owner = await ExpectMsgAsync<ActorSystem>();
        Assert.Equal(new ServerCount(12), await RetryAsync<ServerCounter, ServerCount>(new CountServers()));

        foreach (var (node, store) in stores)
            UseStore(node, store);
        await KillAsync(owner);

        // The client retries both. The record protects the first request, but the second adds its two servers again.
        Assert.True((await RetryAsync<RequestEntity, Scaled>(finished)).Duplicate);
        await RetryAsync<RequestEntity, Scaled>(interrupted);
        Assert.Equal(new ServerCount(14), await RetryAsync<ServerCounter, ServerCount>(new CountServers()));
    }

    [Fact]
    public async Task The_counter_does_not_acknowledge_an_update_without_a_majority()
    {
        await StartClusterAsync();
        await RetryAsync<ServerCounter, ServersAdded>(new AddServers(1));
        await Task.WhenAll(_nodes[1].Terminate(), _nodes[2].Terminate());

        ActorRegistry.For(_nodes[0]).Get<ServerCounter>().Tell(new AddServers(1), TestActor);

        await ExpectMsgAsync<Unknown>();
    }

    protected override void AfterAll()
    {
        _nodes.ForEach(node => Shutdown(node));
        _hosts.ForEach(host => host.Dispose());
        base.AfterAll();
    }

    private static void UseStore(ActorSystem node, IActorRef store) => ActorRegistry.For(node).Register<Replica>(store, overwrite: true);

    private async Task StartClusterAsync()
    {
        var ports = FreePorts.Take(3);
        foreach (var node in Enumerable.Range(1, 3))
        {
            var builder = Host.CreateEmptyApplicationBuilder(settings: null);
            builder.Services.AddAkka(NodeSetup.SystemName, akka => akka.WithNode(node, ports).AddHocon(Hocon, HoconAddMode.Prepend));
            var host = builder.Build();
            _hosts.Add(host);
            await host.StartAsync();
            _nodes.Add(host.Services.GetRequiredService<ActorSystem>());
        }

        await AwaitMembersAsync();
    }

    private async Task KillAsync(ActorSystem node)
    {
        var address = Cluster.Get(node).SelfAddress;
        await node.Terminate();
        _nodes.Remove(node);
        Cluster.Get(_nodes[0]).Down(address);
        await AwaitMembersAsync();
    }

    private Task AwaitMembersAsync() => AwaitAssertAsync(() => Assert.All(_nodes, node =>
        Assert.Equal(_nodes.Select(_ => MemberStatus.Up), Cluster.Get(node).State.Members.Select(member => member.Status))));

    /// <summary>Sends a message until its outcome is known, as a client would.</summary>
    private async Task<TReply> RetryAsync<TActor, TReply>(object message)
    {
        var actor = await ActorRegistry.For(_nodes[0]).GetAsync<TActor>();
        TReply reply = default!;
        await AwaitAssertAsync(async () => reply = Assert.IsType<TReply>(await actor.Ask<object>(message, TimeSpan.FromSeconds(5))));
        return reply;
    }

    /// <summary>Passes reads to the store. It drops a write, and tells the test on which node that happened.</summary>
    private sealed class PutInterceptor : ReceiveActor
    {
        public PutInterceptor(IActorRef store, IActorRef test)
        {
            Receive<Get>(get => store.Forward(get));
            Receive<Put>(_ => test.Tell(Context.System));
        }
    }
}
