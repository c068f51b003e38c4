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
        Assert.DoesNotMatch(@" 151\.\d+ s", failure.Message);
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
