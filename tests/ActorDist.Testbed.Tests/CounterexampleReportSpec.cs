using ActorDist.Simulation;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using Akka.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

[FullTier]
public sealed class CounterexampleReportSpec
{
    [Fact]
    public async Task A_report_shows_the_fault_and_the_error_after_an_early_lost_write()
    {
        Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => SimulationRunner.RunAsync(LoseAsync, new() { Seeds = 1 }));

        Assert.Matches(@" 50\.\d+ s  counterexample .*\n +51\.\d+ s  n1 is killed\n.*n1 starts\n.*n1 logs .*start 7\n", failure.Message);
        var parts = failure.Message.Split("Events nearest");
        Assert.DoesNotMatch(@" 151\.\d+ s", parts[1]);
        Assert.Equal(30, parts[0].Split("n1 is killed").Length - 1);
    }

    [Fact]
    public async Task A_report_has_one_line_for_each_fault_exit_and_restart_and_names_every_failed_seed()
    {
        Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(
            () => SimulationRunner.RunAsync(BreakAndFailAsync, new() { Seeds = 5, Parallelism = 3 }));

        var listed = failure.Message.Split("Faults:\n")[1].Split("\nLog:")[0].Split('\n').Select(line => line.Split(" s  ")[1]);
        string[] partition = ["network cut: n1 <-> n2, n1 <-> n3", "network heals"];
        var partitions = Enumerable.Repeat(partition, 15).SelectMany(lines => lines);
        string[] expected = ["job exits", "job starts", "job exits", "network cut: n2 -> n3", "network heals", .. partitions];
        Assert.Equal(string.Join('\n', expected), string.Join('\n', listed));
        Assert.StartsWith("Seed 1 failed", failure.Message, StringComparison.Ordinal);
        Assert.Matches(@"\n\nSeed 3 also failed: .*odd seed 3\nReport: .*report.html\nSet ", failure.Message);
        Assert.DoesNotMatch("Seed [245]", failure.Message);
    }

    private static async Task BreakAndFailAsync()
    {
        await using var cluster = await SimulatedCluster.StartHostsAsync(3, (_, _) => { });
        var job = new SimulatedMachine("job");
        for (var run = 0; run < 2; run++)
        {
            job.Start(new SimulatedProgram(() => Task.CompletedTask));
            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        await cluster.CutOneWayAsync("n2", "n3");
        await cluster.HealAsync();
        await cluster.HealAsync();
        for (var partition = 0; partition < 15; partition++)
        {
            await cluster.PartitionAsync("n1");
            await cluster.HealAsync();
        }

        if (SimulatedCluster.Seed % 2 == 1)
            throw new InvalidOperationException($"odd seed {SimulatedCluster.Seed}");
    }

    private static async Task LoseAsync()
    {
        var starts = 0;
        var began = TimeProvider.System.GetTimestamp();
        await using var cluster = await SimulatedCluster.StartHostsAsync(
            1, (services, _) => services.AddAkka("app", _ => Console.WriteLine($"[ERROR] start {++starts}")));
        var history = cluster.Record<SetInput, ValueSequence>();
        for (var second = 0; second < 300; second += 10)
        {
            if (second == 50)
                await history.TryAsync("set", SetInput.Add(1), () => Task.FromResult(ValueSequence.Empty));
            await Task.Delay(TimeSpan.FromSeconds(1));
            await cluster.KillAsync("n1");
            await cluster.RecoverAsync();
            await Task.Delay(TimeSpan.FromSeconds(second + 10.1) - TimeProvider.System.GetElapsedTime(began));
        }

        await history.TryAsync("set", SetInput.Read(), () => Task.FromResult(ValueSequence.Empty));
        history.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement).MustHold();
    }
}
