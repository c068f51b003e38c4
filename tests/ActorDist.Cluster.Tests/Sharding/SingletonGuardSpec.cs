using ActorDist.Cluster.Hosting;
using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.Cluster;
using Akka.Cluster.Tools.Singleton;
using Akka.Cluster.Tools.Singleton.Serialization;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Cluster.Tests.Sharding;

/// <summary>Two nodes with the default mailbox of actordist.conf. The first runs a singleton.</summary>
public sealed class SingletonGuardSpec : IAsyncLifetime
{
    private const string MailboxType = "akka.actor.default-mailbox.mailbox-type";

    private readonly Akka.Cluster.Cluster _oldest = Start();
    private readonly Akka.Cluster.Cluster _other = Start();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _oldest.Join(_oldest.SelfAddress);
        await Eventually.HoldsAsync(() => SingletonRunsAsync(_oldest));
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(_oldest.System.Terminate(), _other.System.Terminate());

    [Fact]
    public async Task A_node_of_another_cluster_cannot_take_the_singleton()
    {
        _other.Join(_other.SelfAddress);

        await RequestHandOverAsync();

        Assert.True(await SingletonRunsAsync(_oldest));
    }

    [Fact]
    public async Task A_leaving_node_hands_the_singleton_over()
    {
        _other.Join(_oldest.SelfAddress);
        await Eventually.HoldsAsync(() => _oldest.State.Members.Count(member => member.Status is MemberStatus.Up) == 2);

        _oldest.Leave(_oldest.SelfAddress);

        await Eventually.HoldsAsync(() => SingletonRunsAsync(_other));
    }

    /// <summary>Returns once the manager has handled the request, because both messages take the same connection and mailbox.</summary>
    private async Task RequestHandOverAsync()
    {
        var handOverToMe = new ClusterSingletonMessageSerializer((ExtendedActorSystem)_other.System).FromBinary([], "A");
        var manager = _other.System.ActorSelection($"{_oldest.SelfAddress}/user/parent/manager");
        manager.Tell(handOverToMe, _other.System.ActorOf(Props.Empty));
        await manager.ResolveOne(Eventually.Patience, Cancel);
    }

    /// <summary>A manager stops its singleton with a message, which this question cannot overtake.</summary>
    private static async Task<bool> SingletonRunsAsync(Akka.Cluster.Cluster node)
    {
        var singleton = node.System.ActorSelection("/user/parent/manager/singleton");
        var identity = await singleton.Ask<ActorIdentity>(new Identify("running"), Eventually.Patience, Cancel);
        return identity.Subject is not null;
    }

    private static Akka.Cluster.Cluster Start()
    {
        var config = ConfigurationFactory.ParseString($$"""
            akka { loglevel = OFF, actor.provider = cluster, coordinated-shutdown.run-by-actor-system-terminate = off }
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            {{MailboxType}} = "{{ConfigurationFactory.FromResource<EmbeddedConfig>("actordist.conf").GetString(MailboxType)}}"
            """);
        var system = ActorSystem.Create("guarded", config.WithFallback(ClusterSingleton.DefaultConfig()));

        // With this margin, only a hand-over can move the singleton. The manager is a child, as in Cluster.Sharding.
        var settings = ClusterSingletonManagerSettings.Create(system).WithRemovalMargin(TimeSpan.FromHours(1));
        var manager = ClusterSingletonManager.Props(Props.Empty, settings);
        system.ActorOf(parent => parent.OnPreStart = context => context.ActorOf(manager, "manager"), "parent");
        return Akka.Cluster.Cluster.Get(system);
    }
}
