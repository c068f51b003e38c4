using System.Text.RegularExpressions;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Coordination;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Remote.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Each kind of problem appears with its cause and clears with it, under Akka's default timeouts.</summary>
[FullTier]
public sealed class SimulatedProblemsSpec
{
    private const string Secret = "card-4111";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [SimulatedFact]
    public async Task A_database_outage_fails_persists_recoveries_and_the_assertion()
    {
        var database = SimulatedDatabase.Install();
        await using var cluster = await StartAsync(2, (akka, _) => WithCarts(akka, new ShardOptions()));
        using var traffic = SendToCarts(cluster);
        await cluster.MustHaveNoProblemsAsync();

        var outage = DateTime.UtcNow;
        database.FailureRate = 1;

        await ShowsAsync(cluster, @"n\d: /system/sharding/cart/\d+/\d+: The actor failed to persist.*Last exception: \w+Exception");
        var recovery = await ShowsAsync(
            cluster, @"/system/sharding/cart/\d+/\d+: The actor failed to recover.*Since (.{19}) UTC.*closed the connection");
        Assert.InRange(DateTime.Parse(recovery.Groups[1].Value), outage - Second, outage + (10 * Second));
        var failure = await Assert.ThrowsAsync<ProblemsRemainException>(() => cluster.MustHaveNoProblemsAsync(20 * Second));
        Assert.Contains("failed to recover", failure.Message, StringComparison.Ordinal);

        database.FailureRate = 0;
        await cluster.MustHaveNoProblemsAsync();
    }

    [SimulatedFact]
    public async Task A_region_whose_coordinator_cannot_read_its_state_is_not_taken_for_an_idle_one()
    {
        var database = SimulatedDatabase.Install();
        database.FailureRate = 1;
        var remembering = new ShardOptions { RememberEntities = true, RememberEntitiesStore = RememberEntitiesStore.Eventsourced };
        await using var cluster = await StartAsync(1, (akka, _) => WithCarts(akka, remembering));
        for (var id = 0; id < 50; id++)
            Carts(cluster.First).Tell(new Add(id, Secret));

        await ShowsAsync(cluster, "n1: /system/sharding/cart: The region cannot deliver.*Buffered messages: 50.*Last exception");

        database.FailureRate = 0;
        await cluster.MustHaveNoProblemsAsync();
    }

    [SimulatedFact]
    public async Task A_region_cannot_register_until_a_member_has_its_role()
    {
        SimulatedDatabase.Install();
        await using var cluster = await StartAsync(1, (akka, node) => WithCarts(
            akka.AddHocon($"akka.cluster.roles = [{node.Name}]", HoconAddMode.Prepend), new ShardOptions { Role = "n2" }));
        Carts(cluster.First).Tell(new Add(1, Secret));

        await ShowsAsync(cluster, "n1: /system/sharding/cartProxy: The region cannot register with its coordinator. Buffered messages: 1.");

        await cluster.AddNodeAsync();
        await cluster.MustHaveNoProblemsAsync();
    }

    [SimulatedFact]
    public async Task A_shard_without_its_lease_does_not_start_and_its_region_buffers()
    {
        SimulatedDatabase.Install();
        var lease = $$"""
            akka.cluster.sharding.use-lease = held-lease
            held-lease { lease-class = "{{typeof(HeldLease).AssemblyQualifiedName}}" }
            """;
        await using var cluster = await StartAsync(1, (akka, _) => akka
            .AddHocon(lease, HoconAddMode.Prepend)
            .WithActors((system, registry) => registry.Register<Cart>(
                ClusterSharding.Get(system).Start("cart", CartProps, ClusterShardingSettings.Create(system), Extractor))));
        Carts(cluster.First).Tell(new Add(7, Secret));
        var shard = Extractor.ShardId("7");

        await ShowsAsync(cluster, $"/system/sharding/cart: Shard {shard} does not start");
        await ShowsAsync(cluster, $"/system/sharding/cart: The region cannot deliver to shard {shard}. Buffered messages: 1.");

        HeldLease.IsFree = true;
        await cluster.MustHaveNoProblemsAsync();
    }

    [SimulatedFact]
    public async Task A_singleton_that_restarts_or_has_stopped_is_listed_and_a_busy_one_is_not()
    {
        string[] names = ["looping", "stopped", "busy"];
        await using var cluster = await StartAsync(2, (akka, _) => akka.WithActors((system, _) =>
        {
            var settings = ClusterSingletonManagerSettings.Create(system);
            foreach (var name in names)
                system.ActorOf(ClusterSingletonManager.Props(Props.Create(() => new Job(name)), settings), name);
            system.ActorOf(ClusterSingletonProxy.Props("/user/roleless", ClusterSingletonProxySettings.Create(system).WithRole("billing")));
        }));

        await ShowsAsync(cluster, "n1: /user/looping/singleton: The actor keeps failing.*IOException: offline");
        await ShowsAsync(cluster, $"n1: /user/stopped: The singleton was not found on 127.0.0.1:{cluster.First.Port}");
        await ShowsAsync(cluster, "n2: /user/stopped: The singleton was not found");
        await ShowsAsync(cluster, "n2: /user/roleless: .*no member with the role 'billing'");
        await Task.Delay(120 * Second);

        await ShowsAsync(cluster, "n1: /user/stopped: .*Last exception: FormatException: bad setting");
        Assert.DoesNotContain(await cluster.ProblemsAsync(), line => line.Contains("/user/busy", StringComparison.Ordinal));
    }

    [SimulatedFact]
    public async Task Dead_letters_and_a_growing_mailbox_are_listed_while_the_senders_go_on()
    {
        await using var cluster = await StartAsync(1, (akka, _) =>
            akka.WithActors((system, _) => system.ActorOf(Props.Create<Slow>(), "slow")));
        var system = ((HostedNode)cluster.First).System;

        using (new Timer(_ => Send(), state: null, TimeSpan.Zero, Second / 20))
        {
            await ShowsAsync(cluster, @"n1: /user/misspelt: \d+ messages were not delivered. The last had the type Add");
            await ShowsAsync(cluster, @"n1: /user/slow: .*Its mailbox had 1\d\d messages, and now has [23]\d\d");
        }

        await cluster.MustHaveNoProblemsAsync();

        void Send()
        {
            system.ActorSelection("/user/misspelt").Tell(new Add(0, Secret));
            system.ActorSelection("/user/slow").Tell(new Add(0, Secret));
        }
    }

    [SimulatedFact(Seeds = 2)]
    public async Task An_idle_time_a_rebalance_and_graceful_stops_raise_no_problem()
    {
        SimulatedDatabase.Install();
        await using var cluster = await StartAsync(2, (akka, _) =>
            WithCarts(akka, new ShardOptions()).WithSingleton<Slow>("job", Props.Create<Slow>()));
        var seen = new HashSet<string>(StringComparer.Ordinal);
        await WatchAsync(Task.Delay(40 * Second));
        using var traffic = SendToCarts(cluster, from: "n2");
        await WatchAsync(Task.Delay(10 * Second));

        var added = await cluster.AddNodeAsync();
        await WatchAsync(Task.Delay(60 * Second));
        Assert.NotEmpty((await Carts(added).Ask<ShardRegionStats>(GetShardRegionStats.Instance)).Stats);
        await WatchAsync(cluster.StopAsync("n1"));
        await WatchAsync(Task.Delay(40 * Second));
        await WatchAsync(cluster.StopAsync("n3"));
        await WatchAsync(Task.Delay(40 * Second));

        Assert.Empty(seen);

        async Task WatchAsync(Task step)
        {
            for (; !step.IsCompleted; await Task.Delay(Second))
                seen.UnionWith(await cluster.ProblemsAsync());
            await step;
        }
    }

    [SimulatedFact]
    public async Task Problems_that_remain_are_printed_without_the_assertion()
    {
        SimulatedDatabase.Install().FailureRate = 1;
        var printed = new List<string>();
        var cluster = await StartAsync(1, (akka, _) => akka.WithActors((system, _) => system.ActorOf(CartProps("ledger"), "ledger")));
        cluster.Output = printed.Add;
        await Task.Delay(300 * Second);

        await cluster.DisposeAsync();

        Assert.Contains("n1: /user/ledger: The actor failed to recover", Assert.Single(printed), StringComparison.Ordinal);
    }

    [SimulatedFact]
    public async Task A_nested_actor_is_listed_while_it_stays_stopped_unless_its_parent_starts_children_on_demand()
    {
        var database = SimulatedDatabase.Install();
        database.FailureRate = 1;
        await using var cluster = await StartAsync(1, (_, _) => { });
        var system = ((HostedNode)cluster.First).System;
        var billing = system.ActorOf(Props.Create<Parent>(), "billing");
        var carts = system.ActorOf(Props.Create<Parent>(), "carts");
        billing.Tell("ledger");
        carts.Tell("apples");
        await ShowsAsync(cluster, "/user/billing/ledger: The actor failed to recover");
        await ShowsAsync(cluster, "/user/carts/apples: The actor failed to recover");

        database.FailureRate = 0;
        carts.Tell("pears");
        await Task.Delay(300 * Second);

        Assert.StartsWith("n1: /user/billing/ledger: ", Assert.Single(await cluster.ProblemsAsync()), StringComparison.Ordinal);
        billing.Tell("ledger");
        await cluster.MustHaveNoProblemsAsync();
    }

    [SimulatedFact]
    public async Task Nodes_that_form_separate_clusters_fail_the_assertion()
    {
        await using var cluster = await TestedCluster.StartAsync(2, (services, node) => services.AddAkka("shop", akka => akka
            .AddHocon("akka.scheduler.tick-duration = 50ms", HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", node.Port)
            .WithClustering(new ClusterOptions { SeedNodes = [TestedNode.AddressOf("shop", node)] })));

        var failure = await Assert.ThrowsAsync<ProblemsRemainException>(() => cluster.MustHaveNoProblemsAsync(20 * Second));

        Assert.Contains("n1: The cluster is split. This node is Up, but is separated from n2.", failure.Message, StringComparison.Ordinal);
    }

    [SimulatedFact]
    public async Task A_shutdown_that_hangs_is_listed_after_five_minutes()
    {
        await using var cluster = await StartAsync(1, (akka, _) =>
            akka.AddHocon("akka.coordinated-shutdown.phases.before-service-unbind.timeout = 1000s", HoconAddMode.Prepend));
        var shutdown = CoordinatedShutdown.Get(((HostedNode)cluster.First).System);
        var release = new TaskCompletionSource<Akka.Done>(TaskCreationOptions.RunContinuationsAsynchronously);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "hang", () => release.Task);

        var stopped = shutdown.Run(CoordinatedShutdown.UnknownReason.Instance);
        await Task.Delay(290 * Second);
        Assert.Empty(await cluster.ProblemsAsync());
        await Task.Delay(20 * Second);

        await ShowsAsync(cluster, "n1: The node is shutting down, and has not finished");
        Assert.False(stopped.IsCompleted);
        release.SetResult(Akka.Done.Instance);
    }

    private static IMessageExtractor Extractor { get; } = HashCodeMessageExtractor.Create(10, message => (message as Add)?.Cart.ToString());

    private static Props CartProps(string id) => Props.Create(() => new Cart(id));

    private static AkkaConfigurationBuilder WithCarts(AkkaConfigurationBuilder akka, ShardOptions options)
    {
        options.StateStoreMode = StateStoreMode.DData;
        return akka.WithShardRegion<Cart>("cart", CartProps, Extractor, options);
    }

    private static IActorRef Carts(TestedNode node) => ActorRegistry.For(((HostedNode)node).System).Get<Cart>();

    private static Timer SendToCarts(TestedCluster cluster, string from = "n1") =>
        new(_ => Carts(cluster[from]).Tell(new Add(Random.Shared.Next(30), Secret)), state: null, TimeSpan.Zero, Second / 5);

    private static async Task<TestedCluster> StartAsync(int count, Action<AkkaConfigurationBuilder, HostedNode> configure)
    {
        var cluster = await TestedCluster.StartAsync(count, (services, node) => services.AddAkka("shop", akka =>
        {
            akka.AddHocon("akka { scheduler.tick-duration = 50ms, remote.use-passive-connections = off }", HoconAddMode.Prepend)
                .WithRemoting("127.0.0.1", node.Port)
                .WithClustering(new ClusterOptions { SeedNodes = [TestedNode.AddressOf("shop", node.Cluster.First)] });
            configure(akka, node);
        }));
        await cluster.WaitUntilUpAsync();
        return cluster;
    }

    private static async Task<Match> ShowsAsync(TestedCluster cluster, string pattern)
    {
        var (list, expected) = ("", new Regex(pattern, RegexOptions.None, Timeout.InfiniteTimeSpan));
        await Eventually.HoldsAsync(
            async () => expected.IsMatch(list = string.Join('\n', await cluster.ProblemsAsync())), () => $"{pattern} in:\n{list}");
        Assert.DoesNotContain(Secret, list, StringComparison.Ordinal);
        return expected.Match(list);
    }

    public sealed record Add(int Cart, string Item);

    /// <summary>A lease that another owner holds until the test frees it.</summary>
    public sealed class HeldLease(LeaseSettings settings) : Lease(settings)
    {
        public static bool IsFree { get; set; }

        public override Task<bool> Acquire() => Task.FromResult(IsFree);

        public override Task<bool> Acquire(Action<Exception> leaseLostCallback) => Acquire();

        public override Task<bool> Release() => Task.FromResult(true);

        public override bool CheckLease() => IsFree;
    }

    private sealed class Cart : ReceivePersistentActor
    {
        public Cart(string id)
        {
            PersistenceId = id;
            Recover<string>(_ => { });
            Command<Add>(add => Persist(add.Item, _ => { }));
        }

        public override string PersistenceId { get; }
    }

    private sealed class Parent : ReceiveActor
    {
        public Parent() => Receive<string>(name => Context.ActorOf(CartProps(name), name));
    }

    private sealed class Slow : ReceiveActor
    {
        public Slow() => ReceiveAsync<Add>(_ => Task.Delay(Second / 10));
    }

    private sealed class Job : ReceiveActor, IWithTimers
    {
        public Job(string kind)
        {
            if (kind is "stopped")
                throw new FormatException("bad setting");
            ReceiveAsync<string>(_ => kind is "busy" ? Task.Delay(TimeSpan.FromHours(1)) : throw new IOException("offline"));
        }

        public ITimerScheduler Timers { get; set; } = null!;

        protected override void PreStart() => Timers.StartSingleTimer(Secret, Secret, Second);
    }
}
