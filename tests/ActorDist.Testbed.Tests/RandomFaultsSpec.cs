using ActorDist.Simulation;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.Counter;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Random faults test something only while the cluster is running. A run must report it if the cluster was down.</summary>
[FullTier]
public sealed class RandomFaultsSpec
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [SimulatedFact(CheckDeterminism = true)]
    public async Task A_node_that_the_resolver_downs_is_restarted_and_joins_again()
    {
        await using var cluster = await TestedCluster.StartAsync(3, (services, node) => services.AddAkka("shop", akka => akka
            .AddHocon("akka { scheduler.tick-duration = 50ms, remote.use-passive-connections = off }", HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", node.Port)
            .WithClustering(new ClusterOptions { SeedNodes = [.. node.Cluster.Nodes.Select(n => TestedNode.AddressOf("shop", n))] })));
        await cluster.WaitUntilUpAsync();
        var summary = "";
        cluster.Output = line => summary = line;
        var before = ((HostedNode)cluster["n3"]).System;
        var longPartition = new Nemesis("long partition", async (tested, _) =>
        {
            await tested.IsolateAsync("n3");
            await Task.Delay(60 * Second);
            return new BegunFault("n3 was isolated", tested.HealAsync);
        });

        await cluster.BreakAtRandomAsync(seed: 1, 60 * Second, 5 * Second, longPartition);

        Assert.True(before.WhenTerminated.IsCompleted);
        await cluster.WaitUntilUpAsync();
        Assert.Matches(@"Downtime: n1 0 s, n2 0 s, n3 [1-9] s \(restarts after an exit: 1\)", summary);
    }

    [SimulatedFact]
    public async Task Faults_aim_only_at_running_nodes_and_a_killed_node_stays_down()
    {
        await using var cluster = await StartAsync();
        await cluster.KillAsync("n2");

        var faults = await cluster.BreakAtRandomAsync(
            seed: 1, 300 * Second, 2 * Second,
            Nemesis.Kill, Nemesis.Pause, Nemesis.OneWay, SimulatedNemesis.PowerLoss, SimulatedNemesis.ClockJump);

        Assert.InRange(faults.Count, 30, 300);
        Assert.DoesNotContain(faults, fault => fault.Contains("n2", StringComparison.Ordinal));
        Assert.False(cluster["n2"].IsThere);
    }

    [SimulatedFact]
    public async Task A_nemesis_may_start_the_node_that_it_made_exit()
    {
        await using var cluster = await StartAsync();
        var exit = new Nemesis("exit", async (tested, _) =>
        {
            await ((HostedNode)tested.First).System.Terminate();
            return new BegunFault("n1 exited", () => tested.StartAsync("n1"));
        });

        Assert.InRange((await cluster.BreakAtRandomAsync(seed: 1, 200 * Second, 5 * Second, exit)).Count, 5, 100);

        Assert.True(cluster.First.IsThere);
    }

    [SimulatedTheory]
    [InlineData(200, null)]
    [InlineData(10, "tested almost nothing: 10 of 200 operations were answered, in only 1 of 10 periods")]
    [InlineData(80, "no operation was answered for 12")]
    [InlineData(120, "no operation was answered for 8")]
    public async Task A_run_is_unknown_if_the_application_was_dead_for_most_of_it_or_at_its_end(int secondsAlive, string? reason)
    {
        await using var cluster = await StartAsync();
        var summary = "";
        cluster.Output = line => summary = line;
        var history = cluster.Record<CounterInput, long?>();

        var faults = cluster.BreakAtRandomAsync(seed: 1, 200 * Second, 5 * Second, Nemesis.Pause);
        for (var second = 0; second < 200; second++, await Task.Delay(Second))
            await history.TryAsync(
                "count", CounterInput.Read(), () => second < secondsAlive ? Task.FromResult<long?>(0) : throw new TimeoutException());
        await faults;
        await history.TryAsync("count", CounterInput.Read(), () => Task.FromResult<long?>(0));

        var judgement = history.Judge(new CounterModel());
        Assert.Equal(reason is null ? Verdict.Held : Verdict.Unknown, judgement.Verdict);
        Assert.Contains(reason ?? "", judgement.Sentence, StringComparison.Ordinal);
        Assert.Contains($"Answered operations: {secondsAlive} of 200.", summary, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_that_exits_is_restarted_and_its_seed_reports_the_downtime()
    {
        Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        var output = new List<string>();

        await SimulationRunner.RunAsync(ExitEveryTenSecondsAsync, new SimulationOptions { Seeds = 1, Output = output.Add });

        Assert.Matches(@"^  Downtime during random faults: a \d\d s, b \d\d s", output[^1]);
    }

    private static async Task ExitEveryTenSecondsAsync()
    {
        var starts = new List<string>();
        SimulatedMachine[] machines = [new("a"), new("b"), new("c"), new("d"), new("e")];
        foreach (var machine in machines)
        {
            machine.Start(new SimulatedProgram(() =>
            {
                starts.Add(machine.Name);
                return Task.Delay(TimeSpan.FromSeconds(10));
            }));
        }

        await SimulatedWorld.BreakAtRandomAsync(TimeSpan.FromSeconds(120), TimeSpan.FromSeconds(5), machines, MachineFault.ClockJump);

        Assert.All(machines, machine =>
            Assert.InRange(starts.Count(name => string.Equals(name, machine.Name, StringComparison.Ordinal)), 8, 11));
    }

    private static Task<TestedCluster> StartAsync() => TestedCluster.StartAsync(3, (services, _) =>
        services.AddAkka("shop", akka => akka.AddHocon("akka.scheduler.tick-duration = 100ms", HoconAddMode.Prepend)));
}
