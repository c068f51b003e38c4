using System.Text.RegularExpressions;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Routing;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Management.Cluster.Bootstrap;
using Akka.Management.Cluster.Bootstrap.ContactPoint;
using Akka.Management.Dsl;
using Akka.Persistence;
using Akka.Remote.Hosting;
using Akka.Routing;
using Akka.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Testbed.Tests;

/// <summary>Failures in which nothing throws are listed within 30 s of simulated time, and clear with their cause.</summary>
[FullTier]
public sealed class SimulatedSilentFailuresSpec
{
    private const string Secret = "card-4111";
    private const string Host = @"127\.0\.0\.1";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Promised = 30 * Second;

    /// <summary>Each test runs in a process of its own.</summary>
    private static readonly TaskCompletionSource Release = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [SimulatedFact]
    public async Task A_single_message_that_cannot_be_sent_or_read_is_listed_with_its_type_peer_size_and_limit()
    {
        await using var cluster = await StartAsync(2, (akka, node) =>
        {
            akka.WithCustomSerializer("note", [typeof(Note), typeof(Unwritable)], system => new NoteSerializer(system, IdOn(node)));
            if (node.Name is "n2")
                akka.AddHocon("akka.remote.dot-netty.tcp.maximum-frame-size = 64000b", HoconAddMode.Prepend);
        });
        await Task.Delay(15 * Second);
        var sender = $"{Host}:{cluster.First.Port}";
        var receiver = $"{Host}:{cluster["n2"].Port}";
        var target = await SystemOf(cluster.First).ActorSelection($"{TestedNode.AddressOf("shop", cluster["n2"])}/user")
            .ResolveOne(Promised);

        // A selection wraps the message, so the serializer that is missing is not the outer one.
        SystemOf(cluster.First).ActorSelection(target.Path).Tell(Note.Instance);
        foreach (var message in new object[] { new byte[200_000], new Unwritable(), new Renamed(Secret), new byte[100_000] })
            target.Tell(message);

        await ShowsAsync(
            cluster,
            $@"n1: A message of type System.Byte\[\] cannot be sent to {receiver}. Size: 200\d\d\d bytes. Limit: 128000 bytes",
            $@"n1: A message of type \S+Unwritable cannot be sent to {receiver}.*Last exception: IOException",
            $@"n2: A message of type \S+Note, .* from {sender} cannot be read. Serializer: 701. Size: \d+ bytes.*Register the serializer",
            $"n2: A message of unknown type from {sender} cannot be read. Serializer: 1.*Last exception: FormatException",
            $@"n2: A message of unknown type from {Host} cannot be read. Size: 100\d\d\d bytes. Limit: 64000 bytes");
        await Task.Delay(10 * Second);
        await ClearsAsync(cluster);

        static int IdOn(HostedNode node) => node.Name is "n1" ? 701 : 702;
    }

    [SimulatedFact(CheckDeterminism = true)]
    public async Task A_first_seed_that_restarts_alone_is_listed_as_a_second_cluster_on_both_sides()
    {
        await using var cluster = await StartAsync(2, (_, _) => { });
        await cluster.StopAsync("n1");
        await cluster.PartitionAsync("n1");
        await cluster.StartAsync("n1");
        await Task.Delay(10 * Second);

        await cluster.HealAsync();

        await ShowsSplitAsync(cluster);
        await cluster.StopAsync("n1");
        await cluster.StartAsync("n1");
        await ClearsAsync(cluster);
    }

    [SimulatedFact]
    public async Task Sides_that_have_downed_each_other_are_listed_after_the_partition_heals()
    {
        await using var cluster = await StartAsync(2, (_, _) => { });
        var sides = cluster.Nodes.Select(node => AkkaCluster.Get(SystemOf(node))).ToList();
        await cluster.PartitionAsync("n1");
        await Eventually.HoldsAsync(() => sides.TrueForAll(side => side.State.Unreachable.Count == 1));
        sides[0].Down(sides[1].SelfAddress);
        sides[1].Down(sides[0].SelfAddress);
        await Eventually.HoldsAsync(() => sides.TrueForAll(side => side.State.Members.Count == 1));

        await cluster.HealAsync();

        await ShowsSplitAsync(cluster);
        await cluster.KillAsync("n2");
        await ClearsAsync(cluster);
    }

    [SimulatedFact]
    public async Task A_second_cluster_among_the_contact_points_of_Cluster_Bootstrap_is_listed()
    {
        await using var cluster = await TestedCluster.StartAsync(2, (services, node) => services.AddAkka("shop", akka => akka
            .AddHocon(
                """
                akka.scheduler.tick-duration = 50ms
                akka.discovery { method = config, config.services.shop.endpoints = ["127.0.0.1:8551", "127.0.0.1:8552"] }
                """,
                HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", node.Port)
            .WithClustering()
            .WithClusterBootstrap(serviceName: "shop", portName: "management", autoStart: false)
            .WithActors((system, _) => StartBootstrapAsync(system, port: node.Name is "n1" ? 8551 : 8552))));

        foreach (var side in cluster.Nodes.Select(node => AkkaCluster.Get(SystemOf(node))))
            side.Join(side.SelfAddress);

        await ShowsSplitAsync(cluster);
        await cluster.StopAsync("n2");
        await cluster.StartAsync("n2");
        await cluster.WaitUntilUpAsync();
        await ClearsAsync(cluster);
    }

    [SimulatedFact]
    public async Task Routers_without_routees_are_listed_until_a_member_has_their_role_and_path()
    {
        await using var cluster = await StartAsync(1, (_, _) => { });
        var system = SystemOf(cluster.First);
        system.ActorOf(ClusterGroup("/user/worker", role: "n2"), "by-role");
        system.ActorOf(ClusterGroup("/user/late", role: "n1"), "by-path");
        system.ActorOf(ClusterPool(), "pool");
        system.ActorOf(Props.Empty.WithRouter(new BroadcastGroup()), "subscribers");

        await ShowsAsync(
            cluster,
            "n1: /user/by-role: The router has no routees. It needs a member with the role 'n2'. Roles present: n1.",
            "n1: /user/by-path: The router has no routees, because no actor was found at its paths: /user/late.",
            "n1: /user/pool: The router has no routees. It needs another member with the role 'n2'.");

        system.ActorOf(Props.Create<Worker>(), "late");
        SystemOf(await cluster.AddNodeAsync()).ActorOf(Props.Create<Worker>(), "worker");
        await ClearsAsync(cluster);
    }

    [SimulatedFact]
    public async Task Messages_without_a_handler_or_an_entity_ID_are_listed()
    {
        await using var cluster = await StartAsync(1, (akka, _) => akka.WithShardRegion<Deaf>(
            "deaf",
            _ => Props.Create<Deaf>(),
            HashCodeMessageExtractor.Create(3, message => message is int number ? $"{number}" : null),
            new ShardOptions()));
        var region = ActorRegistry.For(SystemOf(cluster.First)).Get<Deaf>();

        // Ten requests per second, in virtual time.
        for (var request = 0; request < 150; request++)
        {
            region.Tell(request);
            region.Tell(new Block(Secret));
            await Task.Delay(100, TestContext.Current.CancellationToken);
        }

        await ShowsAsync(
            cluster,
            @"/system/sharding/deaf/\d+/\d+: \d+ messages of the type Int32 were not handled.",
            @"/system/sharding/deaf: \d+ messages of the type Block were not handled.");
        await ClearsAsync(cluster);
    }

    [SimulatedFact]
    public async Task An_actor_that_blocks_awaits_or_stashes_for_ever_is_listed_after_one_request()
    {
        await using var cluster = await StartAsync(1, WithWorkers);
        var system = SystemOf(cluster.First);
        await Workers(cluster.First).Ask<string>("ping", Promised);

        Workers(cluster.First).Tell(new Block(Secret));
        _ = system.ActorOf(Props.Create<Worker>(), "awaiting").Ask(new Await(Secret));
        var background = system.ActorOf(Props.Create<Worker>(), "queued");
        background.Tell(new Await(Secret));
        background.Tell("ping");
        system.ActorOf(Props.Create<Unborn>(), "starting").Tell("ping");

        await ShowsAsync(
            cluster,
            @"/system/sharding/worker/\d+/one: The actor blocks its thread for a message of type Block. Waiting messages: 0.",
            "/user/awaiting: The actor awaits a task for a message of type Await. Waiting messages: 0.",
            "/user/queued: The actor awaits a task for a message of type Await. Waiting messages: 1.",
            "/user/starting: The actor takes nothing from its mailbox. Waiting messages: 1.");
        Release.SetResult();
        await ClearsAsync(cluster);

        IActorRef[] stashing =
        [
            system.ActorOf(Props.Create<Stashing>(), "stashing"),
            system.ActorOf(Props.Create<Stashing>(), "retrying"),
            system.ActorOf(Props.Create<PersistentStashing>(), "persistent"),
        ];
        foreach (var actor in stashing)
            _ = actor.Ask(new Await(Secret));
        using var retries = new Timer(_ => stashing[1].Tell("retry"), state: null, Second, Second);

        await ShowsAsync(cluster, [.. stashing.Select(actor => $"/user/{actor.Path.Name}: The actor keeps a message of type Await in")]);
        foreach (var actor in stashing)
            actor.Tell("release");
        await ClearsAsync(cluster);
    }

    [SimulatedFact(CheckDeterminism = true)]
    public async Task Remotely_deployed_actors_are_watched()
    {
        await using var cluster = await StartAsync(2, (_, _) => { });
        var pool = SystemOf(cluster.First).ActorOf(ClusterPool(), "pool");
        await Task.Delay(5 * Second);
        var routees = (await pool.Ask<Routees>(GetRoutees.Instance, Promised)).Members.Cast<ActorRefRoutee>().ToList();
        const string Routee = @"/remote/akka\S+/user/pool/\w+";

        routees[0].Actor.Tell(new Block(Secret));
        routees[1].Actor.Tell(PoisonPill.Instance);
        using (new Timer(_ => Send(), state: null, Second, Second / 20))
        {
            await ShowsAsync(
                cluster,
                $"n2: {Routee}: The actor blocks its thread",
                $"n2: {Routee}: The actor does not keep up",
                $@"n2: {Routee}: \d+ messages were not delivered",
                $"n1: {Routee}: The actor keeps failing.*offline");
        }

        Release.SetResult();
        await ClearsAsync(cluster);

        void Send()
        {
            routees[0].Actor.Tell("ping");
            routees[1].Actor.Tell("ping");
            if (Random.Shared.Next(20) == 0)
                routees[2].Actor.Tell("fail");
        }
    }

    [SimulatedFact]
    public async Task Slow_actors_an_idle_time_and_a_rolling_restart_raise_no_problem()
    {
        await using var cluster = await StartAsync(3, (akka, node) =>
        {
            WithWorkers(akka, node);
            akka.WithActors((system, _) =>
            {
                system.ActorOf(Props.Create<Worker>(), "worker");
                system.ActorOf(ClusterGroup("/user/worker", role: null), "group");
                system.ActorOf(ClusterPool(role: null), "pool");
            });
        });
        var seen = new HashSet<string>(StringComparer.Ordinal);
        var system = SystemOf(cluster.First);
        var slow = system.ActorOf(Props.Create<Worker>(), "slow");
        var stashing = system.ActorOf(Props.Create<Stashing>(), "stashing");
        for (var i = 0; i < 3; i++)
        {
            _ = slow.Ask(new Sleep(18));
            stashing.Tell(Note.Instance);
        }

        // The group's probes wait behind this job, but no work does.
        system.ActorSelection("/user/worker").Tell(new Sleep(50));
        system.ActorOf(Props.Create<Resuming>(), "resuming").Tell("fail");
        for (var i = 0; i < 3; i++)
        {
            await WatchAsync(Task.Delay(18 * Second));
            stashing.Tell("next");
        }

        foreach (var node in cluster.Names)
        {
            await WatchAsync(cluster.StopAsync(node));
            await WatchAsync(Task.Delay(10 * Second));
            await cluster.StartAsync(node);
            await WatchAsync(cluster.WaitUntilUpAsync());
            await Workers(cluster[node]).Ask<string>("ping", Promised);
        }

        await WatchAsync(Task.Delay(Promised));
        Assert.Empty(seen);

        async Task WatchAsync(Task step)
        {
            for (; !step.IsCompleted; await Task.Delay(Second))
                seen.UnionWith(await cluster.ProblemsAsync());
            await step;
        }
    }

    private static ActorSystem SystemOf(TestedNode node) => ((HostedNode)node).System;

    private static IActorRef Workers(TestedNode node) => ActorRegistry.For(SystemOf(node)).Get<Worker>();

    private static void WithWorkers(AkkaConfigurationBuilder akka, HostedNode node) => akka.WithShardRegion<Worker>(
        "worker",
        _ => Props.Create<Worker>(),
        HashCodeMessageExtractor.Create(10, _ => "one"),
        new ShardOptions { StateStoreMode = StateStoreMode.DData });

    private static Props ClusterGroup(string path, string? role) =>
        new ClusterRouterGroup(new RoundRobinGroup(path), new ClusterRouterGroupSettings(10, [path], allowLocalRoutees: true, role))
            .Props();

    private static Props ClusterPool(string? role = "n2") =>
        new ClusterRouterPool(new RoundRobinPool(3), new ClusterRouterPoolSettings(6, 3, allowLocalRoutees: false, role))
            .Props(Props.Create<Worker>());

    /// <summary>Every node is a seed, and has its name as its role.</summary>
    private static async Task<TestedCluster> StartAsync(int count, Action<AkkaConfigurationBuilder, HostedNode> configure)
    {
        var cluster = await TestedCluster.StartAsync(count, (services, node) => services.AddAkka("shop", akka =>
        {
            string[] seeds = [.. node.Cluster.Nodes.Select(seed => TestedNode.AddressOf("shop", seed))];
            akka.WithRemoting("127.0.0.1", node.Port)
                .WithClustering(new ClusterOptions { SeedNodes = seeds, Roles = [node.Name] })
                .AddHocon("akka { scheduler.tick-duration = 50ms, cluster.downing-provider-class = \"\" }", HoconAddMode.Prepend);
            configure(akka, node);
        }));
        await cluster.WaitUntilUpAsync();
        return cluster;
    }

    /// <summary>
    /// Runs the real Cluster Bootstrap, with its route on Kestrel. Akka.Management's own server does not start with Ceen.Httpd 0.9.10.
    /// </summary>
    private static async Task StartBootstrapAsync(ActorSystem system, int port)
    {
        var url = $"http://127.0.0.1:{port}";
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls(url);
        builder.Services.AddRouting();
        var server = builder.Build();
        var cluster = AkkaCluster.Get(system);
        server.MapGet("/bootstrap/seed-nodes", (HttpContext http) =>
        {
            var members = cluster.State.Members.Select(member =>
                new HttpBootstrapJsonProtocol.ClusterMember(member.Address, member.UniqueAddress.Uid, member.Status, member.Roles));
            return http.Response.WriteAsync(
                JsonConvert.SerializeObject(new HttpBootstrapJsonProtocol.SeedNodes(cluster.SelfAddress, [.. members])));
        });
        await server.StartAsync();
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseServiceUnbind, "contact-point", async () =>
        {
            await server.StopAsync();
            return Akka.Done.Instance;
        });
        var bootstrap = ClusterBootstrap.Get(system);
        bootstrap.Routes(ManagementRouteProviderSettings.Create(new Uri(url), readOnly: true));
        await bootstrap.Start();
    }

    private static Task ShowsSplitAsync(TestedCluster cluster) => ShowsAsync(
        cluster,
        $"n1: A second cluster runs on {Host}:{cluster["n2"].Port}. This node's cluster has {Host}:{cluster.First.Port}.",
        $"n2: A second cluster runs on {Host}:{cluster.First.Port}.");

    private static async Task ShowsAsync(TestedCluster cluster, params string[] patterns)
    {
        var list = "";
        await Eventually.HoldsAsync(
            async () =>
            {
                list = string.Join('\n', await cluster.ProblemsAsync());
                return !Missing().Any();
            },
            () => $"{string.Join('\n', Missing())}\nin:\n{list}",
            Promised);
        Assert.DoesNotContain(Secret, list, StringComparison.Ordinal);

        IEnumerable<string> Missing() => patterns.Where(each => !Regex.IsMatch(list, each, RegexOptions.None, Timeout.InfiniteTimeSpan));
    }

    private static async Task ClearsAsync(TestedCluster cluster)
    {
        IReadOnlyList<string> problems = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                problems = await cluster.ProblemsAsync();
                return problems.Count == 0;
            },
            () => string.Join('\n', problems),
            Promised);
    }

    public sealed record Block(string Text);

    public sealed class Deaf : ReceiveActor;

    public sealed record Await(string Text);

    public sealed record Sleep(int Seconds);

    public sealed record Unwritable;

    public sealed record Note
    {
        public static Note Instance { get; } = new();
    }

    /// <summary>Its JSON has a text where the reader expects a number.</summary>
    public sealed class Renamed
    {
        public Renamed(string text) => Value = text;

        [JsonConstructor]
        public Renamed(int value) => Value = value;

        public object Value { get; }
    }

    public sealed class Worker : ReceiveActor
    {
        public Worker()
        {
            Receive<Block>(_ => Release.Task.Wait());
            ReceiveAsync<Await>(_ => Release.Task);
            ReceiveAsync<Sleep>(sleep => Task.Delay(sleep.Seconds * Second));
            Receive<string>(text => Sender.Tell(text is "fail" ? throw new IOException("offline") : text));
        }
    }

    private sealed class NoteSerializer(ExtendedActorSystem system, int id) : Serializer(system)
    {
        public override int Identifier => id;

        public override bool IncludeManifest => true;

        public override byte[] ToBinary(object obj) => obj is Note ? [1] : throw new IOException("no schema");

        public override object FromBinary(byte[] bytes, Type type) => Note.Instance;
    }

    private sealed class Unborn : ReceiveActor
    {
        protected override void PreStart() => Release.Task.Wait();
    }

    /// <summary>Its child keeps the message that failed as its current one.</summary>
    private sealed class Resuming : ReceiveActor
    {
        public Resuming()
        {
            var child = Context.ActorOf(Props.Create<Worker>());
            ReceiveAny(child.Forward);
        }

        protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Resume);
    }

    private sealed class Stashing : ReceiveActor, IWithUnboundedStash
    {
        private bool _takesNext;

        public Stashing()
        {
            Receive<string>(text => text is "retry", _ => Stash.UnstashAll());
            Receive<string>(text => text is "release", _ => Stash.ClearStash());
            Receive<string>(_ =>
            {
                _takesNext = true;
                Stash.Unstash();
            });
            ReceiveAny(_ =>
            {
                if (!_takesNext)
                    Stash.Stash();
                _takesNext = false;
            });
        }

        public IStash Stash { get; set; } = null!;
    }

    private sealed class PersistentStashing : ReceivePersistentActor
    {
        public PersistentStashing()
        {
            Command<string>(_ => Stash.ClearStash());
            Command<Await>(_ => Stash.Stash());
        }

        public override string PersistenceId => "persistent";
    }
}
