using ActorDist.Faults;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.Counter;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote.Hosting;
using ClusterTests;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

[Collection("one cluster at a time")]
public sealed class BrokenApplicationsSpec
{
    [Theory]
    [InlineData("shutdown")]
    [InlineData("never")]
    [FullTier]
    public async Task The_template_catches_a_store_that_does_not_save_before_it_replies(string saves)
    {
        var savesOnStop = saves is "shutdown";
        await using var cluster = await DurabilityTests.StartAsync(node => Props.Create(() => new LazyStore(FileOf(node), savesOnStop)));
        Assert.Equal("lost", (await Assert.ThrowsAsync<NotHeldException>(() => DurabilityTests.CheckAsync(cluster))).Judgement.Anomaly);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_kill_runs_no_shutdown_code_of_actors(bool isKilled)
    {
        await using var cluster = await StartAsync(1, "akka.coordinated-shutdown.run-by-actor-system-terminate = on");
        var system = (ExtendedActorSystem)SystemOf(cluster, "n1");

        // Sharded entities live under /system.
        var entity = system.SystemActorOf(Props.Create(() => new LazyStore(FileOf(cluster.First), true)), "entity");
        await entity.Ask<string>(1L, Eventually.Patience);
        await WriteAsync(cluster, cluster.Record<long, string>());
        await (isKilled ? cluster.KillAsync("n1") : system.Terminate());
        Assert.Equal(!isKilled, File.Exists(FileOf(cluster.First)));
    }

    [Fact]
    public async Task A_kill_ends_hosted_services_and_then_does_not_count_as_a_crash()
    {
        await using var cluster = await StartAsync(2, more: services => services.AddHostedService<Flusher>());
        var flusher = ((HostedNode)cluster["n2"]).Services.GetServices<IHostedService>().OfType<Flusher>().Single();
        var history = new Recording<long, string>();
        await cluster.KillAsync("n2");
        await WriteAsync(cluster, history);
        Assert.False(flusher.IsRunning);
        AssertUnknown(history, "shutdown code of Flusher");
    }

    [Fact]
    public async Task A_replaced_transport_fails_at_start_up()
    {
        const string Hocon = "akka.remote.dot-netty.tcp.transport-class = \"Akka.Remote.Transport.DotNetty.TcpTransport, Akka.Remote\"";
        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync(1, Hocon));
        Assert.Contains("transport-class is 'Akka.Remote", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_shut_itself_down_is_restartable_and_must_answer_again()
    {
        await using var cluster = await StartAsync(1);
        var (complete, plain) = (cluster.Record<long, string>(), new Recording<long, string>());
        await WriteAsync(cluster, complete);
        await WriteAsync(cluster, plain);
        await CoordinatedShutdown.Get(SystemOf(cluster, "n1")).Run(CoordinatedShutdown.ClusterDowningReason.Instance);
        await Eventually.HoldsAsync(() => !cluster.First.IsThere);
        await Eventually.HoldsAsync(async () => !await WriteAsync(cluster, plain, timeout: TimeSpan.FromMilliseconds(10)) && Judge(plain).Verdict == Verdict.Unknown);
        AssertUnknown(complete, "n1 shut itself down");

        await cluster.StartAsync("n1");
        AssertUnknown(complete, "after");
        AssertUnknown(plain, "was not read after the last fault");
        await WriteAsync(cluster, complete);
        await WriteAsync(cluster, plain);
        Judge(complete).MustHold();
        Judge(plain).MustHold();
    }

    [Fact]
    public async Task A_partition_counts_only_if_it_dropped_a_frame()
    {
        await using var cluster = await StartAsync(3);
        var history = cluster.Record<long, string>();
        await WriteAsync(cluster, history, "n2");
        await cluster.PartitionAsync("n2");
        await WriteAsync(cluster, history, "n2", timeout: TimeSpan.FromMilliseconds(10));
        await Eventually.HoldsAsync(() => cluster.Lost > 0);
        await cluster.HealAsync();
        await WriteAsync(cluster, history, "n2");
        Judge(history).MustHold();

        await cluster.IsolateAsync("n3");
        await cluster.HealAsync();
        await WriteAsync(cluster, history, "n2");
        AssertUnknown(history, "no frame was dropped");
        Assert.Equal(Verdict.Violated, history.Judge(0, (state, _) => (state, "other")).Verdict);
    }

    [Fact]
    public async Task Every_key_and_node_must_answer_after_the_last_fault()
    {
        await using var cluster = await StartAsync(2);
        var history = cluster.Record<long, string>();
        AssertUnknown(history, "No operation");
        await WriteAsync(cluster, history, key: "early");
        await cluster.KillAsync("n2");
        await cluster.RecoverAsync();
        await WriteAsync(cluster, history);
        AssertUnknown(history, "early");
        await history.TryAsync(cluster["n1"], "early", 1, () => AskAsync(cluster, "n1"));
        AssertUnknown(history, "n2");
        await history.TryAsync(cluster["n2"], "early", 1, () => AskAsync(cluster, "n2"));
        Judge(history).MustHold();

        await cluster.BreakAtRandomAsync(seed: 1, TimeSpan.Zero, TimeSpan.FromSeconds(1), Nemesis.Slow);
        AssertUnknown(history, "slow");
    }

    [Fact]
    public async Task A_blind_write_is_not_a_final_read()
    {
        await using var cluster = await StartAsync(1);
        var history = cluster.Record<CounterInput, long?>();
        await history.TryAsync("count", CounterInput.Read(), () => Task.FromResult<long?>(0));
        await cluster.KillAsync("n1");
        await cluster.RecoverAsync();
        await history.TryAsync("count", CounterInput.Add(1), () => Task.FromResult<long?>(null));
        Assert.Contains("was not read", history.Judge(new CounterModel()).Sentence, StringComparison.Ordinal);
    }

    private static Task<TestedCluster> StartAsync(int count, string hocon = "", Action<IServiceCollection>? more = null) =>
        TestedCluster.StartAsync(count, (services, node) =>
        {
            services.AddAkka("app", akka => akka
                .WithRemoting("127.0.0.1", node.Port)
                .AddFaults()
                .AddHocon($"akka.loglevel = OFF\nakka.stdout-loglevel = OFF\n{hocon}", HoconAddMode.Prepend)
                .WithActors((system, _) => system.ActorOf(Props.Create(() => new LazyStore(FileOf(node), true)), "store")));
            more?.Invoke(services);
        });

    private static string FileOf(TestedNode node) => Path.Combine(node.Folder, "values");

    private static ActorSystem SystemOf(TestedCluster cluster, string node) => ((HostedNode)cluster[node]).System;

    private static Task<string> AskAsync(TestedCluster cluster, string node, TimeSpan? timeout = null) =>
        SystemOf(cluster, "n1").ActorSelection($"{cluster[node].Address}/user/store").Ask<string>(1L, timeout ?? Eventually.Patience);

    private static Task<bool> WriteAsync(
        TestedCluster cluster, Recording<long, string> history, string node = "n1", string key = "store", TimeSpan? timeout = null) =>
        history.TryAsync(key, 1, () => AskAsync(cluster, node, timeout));

    private static Judgement Judge(Recording<long, string> history) => history.Judge(0, (state, _) => (state, "saved"));

    private static void AssertUnknown(Recording<long, string> history, string reason)
    {
        var judgement = Judge(history);
        Assert.Equal(Verdict.Unknown, judgement.Verdict);
        Assert.Contains(reason, judgement.Sentence, StringComparison.Ordinal);
    }

    private sealed class LazyStore(string file, bool savesOnStop) : UntypedActor, IDisposable
    {
        private readonly List<long> _values = File.Exists(file) ? [.. File.ReadLines(file).Select(long.Parse)] : [];
        private bool _isSaved;

        public void Dispose() => PostStop();

        protected override void OnReceive(object message)
        {
            if (message is long value)
                _values.Add(value);
            Sender.Tell(message is long ? "saved" : _values.ToArray());
        }

        protected override void PostStop()
        {
            // Akka can dispose an actor after its system has terminated, when the folder is being deleted.
            if (savesOnStop && !_isSaved)
                File.WriteAllLines(file, _values.Select(value => $"{value}"));
            _isSaved = true;
        }
    }

    private sealed class Flusher : IHostedService
    {
        public bool IsRunning { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => Task.FromResult(IsRunning = true);

        public Task StopAsync(CancellationToken cancellationToken) => Task.FromResult(IsRunning = false);
    }
}
