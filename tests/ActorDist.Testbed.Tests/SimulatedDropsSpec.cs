using System.Text.RegularExpressions;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Hosting;
using Akka.Pattern;
using Akka.Persistence;
using Akka.Persistence.Snapshot;
using Akka.Remote.Hosting;
using Akka.Routing;
using Akka.Streams;
using Akka.Streams.Dsl;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>One mistake for each place in which Akka drops a message or only logs a failure, and the harmless cases beside them.</summary>
[FullTier]
public sealed class SimulatedDropsSpec
{
    private const string Secret = "card-4111";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [SimulatedFact]
    public async Task Every_lasting_loss_or_failure_is_listed_and_clears_with_its_cause()
    {
        await using var cluster = await StartAsync();
        var system = ((HostedNode)cluster.First).System;
        var sharding = ClusterSharding.Get(system);
        var settings = ClusterShardingSettings.Create(system);
        var stopsAtOnce = Backoff.OnStop(Props.Create<Quitter>(), "child", TimeSpan.FromHours(1), TimeSpan.FromHours(1), 0, -1);
        (IActorRef Target, string Expected)[] mistakes =
        [
            (system.ActorOf(Props.Create<Worker>().WithRouter(new ConsistentHashingPool(2)), "hashing"), "must be handled by hashMapping"),
            (await sharding.StartAsync("no-shard", Props.Create<Worker>(), settings, new Extractor("1", "")), "no-shard: Akka dropped"),
            (await sharding.StartAsync("no-entity", Props.Create<Worker>(), settings, new Extractor("", "1")), "no-entity[/1]*: "),
            (system.ActorOf(BackoffSupervisor.Props(stopsAtOnce), "backoff"), "/user/backoff: Akka dropped .* of the type Order"),
            (system.ActorOf(Props.Create<Resumer>(), "resumer"), "/user/resumer/child: The actor keeps failing.*IOException: offline"),
            (system.ActorOf(Props.Create<Snapshotter>(), "snapshots"), "/user/snapshots: .*Failed to SaveSnapshot.*IOException: full"),
            (system.ActorOf(Props.Create<Machine>(), "machine"), "/user/machine: .*unhandled event"),
            (system.ActorOf(Props.Create<Swallower>(), "swallower"), "/user/swallower: .*TimeoutException: slow"),
            (system.ActorOf(Props.Create<Scatterer>(), "scatterer"), "/user/cart-.*of the type Receipt were not delivered, to this and"),
        ];
        var restarts = RestartSource.OnFailuresWithBackoff(
            () => Source.Failed<int>(new FormatException("bad row")), RestartSettings.Create(Second, Second, randomFactor: 0));
        var stream = restarts.ViaMaterialized(KillSwitches.Single<int>(), Keep.Right).To(Sink.Ignore<int>()).Run(system);

        using (Send(mistakes.Select(mistake => mistake.Target)))
        {
            await Task.Delay(30 * Second);
            var list = string.Join('\n', await cluster.ProblemsAsync());
            foreach (var expected in mistakes.Select(mistake => mistake.Expected).Append("FormatException: bad row"))
                Assert.True(Regex.IsMatch(list, expected, RegexOptions.None, Timeout.InfiniteTimeSpan), $"{expected} is not in:\n{list}");
            Assert.DoesNotContain(Secret, list, StringComparison.Ordinal);
        }

        stream.Shutdown();
        await cluster.MustHaveNoProblemsAsync();
    }

    [SimulatedFact]
    public async Task Losses_are_listed_however_slowly_they_come()
    {
        await using var cluster = await StartAsync();
        var system = ((HostedNode)cluster.First).System;
        var stopsAtOnce = Backoff.OnStop(Props.Create<Quitter>(), "child", TimeSpan.FromHours(1), TimeSpan.FromHours(1), 0, -1);
        IActorRef[] targets =
        [
            system.ActorOf(Props.Create<Quitter>(), "named"),
            system.ActorOf(Props.Create<Quitter>()),
            system.ActorOf(Props.Create<Deaf>(), "deaf"),
            system.ActorOf(BackoffSupervisor.Props(stopsAtOnce), "backoff"),
        ];

        using (Send(targets, interval: 20 * Second))
        {
            await Task.Delay(230 * Second);
            var list = string.Join('\n', await cluster.ProblemsAsync());
            foreach (var target in targets)
                Assert.Matches($"{Regex.Escape(target.Path.ToStringWithoutAddress())}: .*of the type Order", list);
        }

        await Task.Delay(60 * Second);
        Assert.Empty(await cluster.ProblemsAsync());
    }

    /// <summary>Remoting discards a message at once for 5 s after a failed connection, and a later one when the next has failed.</summary>
    [SimulatedTheory]
    [InlineData(1)]
    [InlineData(20)]
    public async Task Messages_to_a_node_that_has_left_are_listed(int secondsApart)
    {
        await using var cluster = await StartAsync(nodes: 2);
        var system = ((HostedNode)cluster.First).System;
        var leaving = (HostedNode)cluster.Nodes[1];
        leaving.System.ActorOf(Props.Create<Worker>(), "worker");
        var selection = system.ActorSelection($"{TestedNode.AddressOf("shop", leaving)}/user/worker");
        var worker = await selection.ResolveOne(10 * Second);

        await cluster.StopAsync(leaving.Name);
        using var traffic = Send([worker], secondsApart * Second);
        using var receipts = new Timer(_ => selection.Tell(new Receipt()), state: null, TimeSpan.Zero, secondsApart * Second);
        await Task.Delay(20 * secondsApart * Second);

        var list = string.Join('\n', await cluster.ProblemsAsync());
        Assert.Contains($"Order could not be sent to 127.0.0.1:{leaving.Port}, which is no member", list, StringComparison.Ordinal);
        Assert.Contains($"Receipt could not be sent to 127.0.0.1:{leaving.Port}", list, StringComparison.Ordinal);
    }

    [SimulatedFact]
    public async Task Replies_without_a_recipient_late_replies_and_routine_warnings_raise_nothing()
    {
        await using var cluster = await StartAsync();
        var system = ((HostedNode)cluster.First).System;

        using var traffic = Send([system.ActorOf(Props.Create<Worker>(), "worker"), system.ActorOf(Props.Create<Chatty>(), "chatty")]);
        for (var second = 0; second < 40; second++)
        {
            await Task.Delay(Second);
            Assert.Empty(await cluster.ProblemsAsync());
        }
    }

    private static Timer Send(IEnumerable<IActorRef> targets, TimeSpan? interval = null) => new(
        _ => targets.ToList().ForEach(target => target.Tell(new Order(Secret))), state: null, TimeSpan.Zero, interval ?? Second / 10);

    private static async Task<TestedCluster> StartAsync(int nodes = 1)
    {
        var hocon = $$"""
            akka.scheduler.tick-duration = 50ms
            akka.persistence.snapshot-store.plugin = full-store
            full-store {
              class = "{{typeof(FullStore).AssemblyQualifiedName}}"
              circuit-breaker { max-failures = 1000000, call-timeout = 10s, reset-timeout = 10s }
            }
            """;
        var cluster = await TestedCluster.StartAsync(nodes, (services, node) => services.AddAkka("shop", akka => akka
            .AddHocon(hocon, HoconAddMode.Prepend)
            .AddHocon(ClusterSharding.DefaultConfig(), HoconAddMode.Append)
            .WithRemoting("127.0.0.1", node.Port)
            .WithClustering(new ClusterOptions { SeedNodes = [TestedNode.AddressOf("shop", node.Cluster.First)] })));
        await cluster.WaitUntilUpAsync();
        return cluster;
    }

    public sealed record Order(string Card);

    public sealed record Receipt;

    public sealed class FullStore : SnapshotStore
    {
        protected override Task<SelectedSnapshot> LoadAsync(
            string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
            Task.FromResult<SelectedSnapshot>(null!);

        protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken) =>
            Task.FromException(new IOException("full"));

        protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken) => Task.CompletedTask;

        protected override Task DeleteAsync(
            string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class Extractor(string entity, string shard) : IMessageExtractor
    {
        public string EntityId(object message) => entity;

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => shard;

        public string ShardId(string entityId, object? messageHint = null) => shard;
    }

    private sealed class Worker : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(new Receipt());
    }

    private sealed class Deaf : ReceiveActor;

    private sealed class Quitter : ReceiveActor
    {
        protected override void PreStart() => Context.Stop(Self);
    }

    private sealed class Failing : UntypedActor
    {
        protected override void OnReceive(object message) => throw new IOException("offline");
    }

    private sealed class Resumer : UntypedActor
    {
        private readonly IActorRef _child = Context.ActorOf(Props.Create<Failing>(), "child");

        protected override void OnReceive(object message) => _child.Forward(message);

        protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Resume);
    }

    private sealed class Snapshotter : ReceivePersistentActor
    {
        public Snapshotter() => Command<Order>(SaveSnapshot);

        public override string PersistenceId => "snapshots";
    }

    private sealed class Machine : FSM<int, int>
    {
        public Machine()
        {
            StartWith(0, 0);
            When(0, _ => null);
            Initialize();
        }
    }

    private sealed class Swallower : UntypedActor
    {
        protected override void OnReceive(object message) => Context.GetLogger().Info(new TimeoutException("slow"), "Skipped {0}", message);
    }

    private sealed class Scatterer : UntypedActor
    {
        private int _sent;

        protected override void OnReceive(object message) => Context.ActorSelection($"/user/cart-{_sent++}").Tell(new Receipt());
    }

    private sealed class Chatty : UntypedActor
    {
        private IActorRef? _finished;

        protected override void OnReceive(object message)
        {
            Context.GetLogger().Warning("A client sent an invalid {0}", message);
            _ = Task.FromResult(new Receipt()).PipeTo(Sender);
            _finished?.Tell(new Receipt());
            _finished = Context.ActorOf(Props.Create<Quitter>());
        }
    }
}
