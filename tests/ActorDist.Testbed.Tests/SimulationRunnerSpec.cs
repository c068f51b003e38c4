using System.Globalization;
using ActorDist.Simulation;
using Ledger;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>The entry point that needs no test framework.</summary>
[FullTier]
public sealed class SimulationRunnerSpec
{
    private static readonly SimulationOptions Once = new() { Seeds = 1 };

    public SimulationRunnerSpec() => Assert.SkipUnless(SimulationRunner.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");

    [Fact]
    public async Task A_missing_sync_is_found_minimized_and_reported()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(
            () => SimulationRunner.RunAsync(LedgerScenario.RunAsync, argument: false, new() { MinimizeSeconds = 600 }));

        TestContext.Current.TestOutputHelper!.WriteLine(failure.Message);
        Assert.Matches(@"fails with 1 of the \d+ random faults.\n.*entries are lost(?s:.*)Faults:\n.*ledger loses power", failure.Message);
        Assert.Contains("entries are lost", await File.ReadAllTextAsync(failure.Report), StringComparison.Ordinal);
        await SimulationRunner.RunAsync(LedgerScenario.RunAsync, argument: true, new() { Seeds = failure.Seed, CheckDeterminism = true });
    }

    [Fact]
    public async Task A_scenario_that_reads_real_state_fails_the_determinism_check()
    {
        using var folder = new TemporaryDirectory();
        await FailsAsync("does not replay", SimulationRunner.RunAsync(
            async file =>
            {
                await File.AppendAllTextAsync(file, "run");
                await Task.Delay((int)new FileInfo(file).Length);
            },
            folder["runs"],
            Once with { CheckDeterminism = true }));
    }

    [Fact]
    public Task A_failure_loop_ends_the_run_with_its_error() => FailsAsync("fails in a loop.*no such table", SimulationRunner.RunAsync(
        () =>
        {
            new SimulatedMachine("worker").Start(new SimulatedProgram(async () =>
            {
                for (var attempt = 0; attempt < 20_000; attempt++, await Task.Yield())
                    Console.WriteLine(new IOException("no such table"));
            }));
            return Task.Delay(TimeSpan.FromMinutes(1));
        },
        Once));

    [Fact]
    public Task Nodes_that_share_a_socket_fail_with_the_cause() => FailsAsync("n2 used a socket that n1 opened", SimulationRunner.RunAsync(
        async () =>
        {
            await SimulatedMachineSpec.StartWebAsync("web");
            using var http = new HttpClient();
            await using var cluster = await TestedCluster.StartAsync(2, (_, _) => http.Send(new HttpRequestMessage(HttpMethod.Get, "http://web/")));
        },
        Once));

    [Fact]
    public Task A_scenario_that_captures_a_variable_is_rejected()
    {
        var delay = int.Parse("1", CultureInfo.InvariantCulture);
        return Assert.ThrowsAsync<ArgumentException>(() => SimulationRunner.RunAsync(() => Task.Delay(delay)));
    }

    private static async Task FailsAsync(string pattern, Task run) =>
        Assert.Matches(pattern, (await Assert.ThrowsAsync<SimulationFailedException>(() => run)).Failure);
}
