using System.Text.Json;
using ActorDist.Agent.Actors;
using ActorDist.Agent.AkkaBindings;
using ActorDist.Agent.Tapping;
using ActorDist.Harness.Applications;
using ActorDist.Lab.Following;
using ActorDist.Node.Actors;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;
using Akka.Routing;

namespace ActorDist.Agent.Probe;

/// <summary>Sends concurrent orders to two nodes, follows every other one, and returns what the nodes recorded as JSON.</summary>
internal static class Scenario
{
    private const int Orders = 400;
    private const int Carts = 20;
    private const int Mishaps = 1001;
    private const int Loop = 1002;
    private const int WithoutContents = 1003;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    public static async Task<string> RunAsync(string firstPort, string secondPort)
    {
        MessageHooks.Install();
        LabHocon.Install();
        var seed = $"akka.tcp://shop@127.0.0.1:{firstPort}";
        ActorSystem[] nodes =
        [
            await StartAsync(seed, firstPort, readsOverrides: false), await StartAsync(seed, secondPort, readsOverrides: true),
        ];
        var local = ActorSystem.Create("local", "akka.loglevel = off");

        // The shards are cold, so the first orders wait in sharding's buffers.
        await Parallel.ForAsync(1, Orders + 1, new ParallelOptions { MaxDegreeOfParallelism = 60 }, async (n, _) =>
            await RequestAsync(nodes[n / 2 % 2], n % 2 == 1 ? new TraceKey(n, KeepsContents: true) : null, node => OrderAsync(node, n)));
        var tax = nodes[1].ActorSelection($"{seed}/user/tax");
        await RequestAsync(nodes[1], new TraceKey(Mishaps, KeepsContents: true), _ => CauseMishapsAsync(tax, nodes[1], seed));
        await RequestAsync(nodes[1], new TraceKey(Loop, KeepsContents: true), _ => tax.Ask<Done>(new Spin(5000), Timeout));
        await RequestAsync(nodes[1], new TraceKey(WithoutContents, KeepsContents: false), _ => tax.Ask<Priced>(new Quote(0), Timeout));

        // A sample takes a second, in which the last clerks stop.
        var actors = await Task.WhenAll(nodes.Select(node => ActorSampler.Of(node).SampleAsync()));
        var keys = Enumerable.Range(1, WithoutContents).Select(n => new TraceKey(n, KeepsContents: n != WithoutContents));
        var result = new
        {
            Akka = typeof(ActorSystem).Assembly.GetName().Version!.ToString(3),
            Actors = actors,
            Entities = nodes.Select(node => new LocalEntities(node).Find(region: null, shard: null, id: null)),
            Found = nodes.Select(node => new LocalEntities(node).Find("cart", shard: null, "cart/7")),
            Overrides = nodes.Append(local).Select(system => system.Settings.Config.GetString("shop.source", "none")),
            Traces = keys.ToDictionary(key => key.Number, key => nodes.Select(node => ActorTap.Of(node).Traces.Read(key))),
        };
        return JsonSerializer.Serialize(result, JsonSerializerOptions.Web);
    }

    private static Task OrderAsync(ActorSystem node, int n) =>
        ClusterSharding.Get(node).ShardRegion("cart").Ask<Done>(new Order(n), Timeout);

    private static async Task CauseMishapsAsync(ActorSelection tax, ActorSystem node, string seed)
    {
        tax.Tell(new Huge(Mishaps, new string('x', 200_000)));
        tax.Tell(new Strange(Mishaps));
        tax.Tell(new Poison(Mishaps));
        node.ActorSelection($"{seed}/user/nobody").Tell(new Late(Mishaps));
        await tax.Ask<Priced>(new Quote(Mishaps), Timeout);
    }

    private static async Task RequestAsync(ActorSystem node, TraceKey? key, Func<ActorSystem, Task> send)
    {
        var request = key is null ? null : new FollowedRequest(ActorTap.Of(node), key.Value, "request");
        await send(node);
        request?.Answer("answer");
    }

    /// <summary>The port comes from the lab's overrides. With the stock files, a node must read them itself.</summary>
    private static async Task<ActorSystem> StartAsync(string seed, string port, bool readsOverrides)
    {
        var overrides = $"{LabHocon.Marker} = on\nshop.source = lab\nakka.remote.dot-netty.tcp.port = {port}";
        Environment.SetEnvironmentVariable(AgentSettings.HoconVariable, overrides);
        var config = ConfigurationFactory.ParseString($$"""
            akka.loglevel = off
            akka.stdout-loglevel = off
            akka.actor.provider = cluster
            akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
            akka.cluster { seed-nodes = ["{{seed}}"], gossip-interval = 100ms, leader-actions-interval = 100ms }
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 10m
            akka.cluster.min-nr-of-members = 2
            akka.cluster.sharding { state-store-mode = ddata, retry-interval = 300ms, rebalance-interval = 10m }
            akka.persistence.journal.inmem.class = "{{typeof(UnorderedJournal).AssemblyQualifiedName}}"
            """);
        if (readsOverrides || !RewrittenAkka.IsLoaded)
            config = ConfigurationFactory.ParseString($"{overrides}\nshop.source = own").WithFallback(config);

        var system = ActorSystem.Create("shop", config.WithFallback(ClusterSharding.DefaultConfig())
            .WithFallback(DistributedData.DefaultConfig()).WithFallback(ClusterSingleton.DefaultConfig()));
        var tap = ActorTap.Of(system);
        tap.NameOf = address => seed.EndsWith($":{address.Port}", StringComparison.Ordinal) ? "n1" : "n2";
        tap.Traces.Capacity = Orders;
        DistributedData.Get(system);
        system.ActorOf(Props.Create<Tax>(), "tax");
        system.ActorOf(Props.Create<Pricer>($"{seed}/user/tax").WithRouter(new RoundRobinPool(3)), "pricers");
        var extractor = HashCodeMessageExtractor.Create(10, message => message is Order order ? $"cart/{order.N / 2 % Carts}" : null);
        var settings = ClusterShardingSettings.Create(system);
        await ClusterSharding.Get(system).StartAsync("cart", id => Props.Create<Cart>(id), settings, extractor);
        return system;
    }
}
