using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>The simulator without the node, on the programs in ActorDist.Simulation.Probes.</summary>
public sealed class SimulatorSpec : SimulationTest
{
    [Theory]
    [FullTier]
    [InlineData("Time", "72 hours; 2030-01-14\n")]
    [InlineData("Faults", "healthy: echo after 0 s; paused: echo after 5 s; partitioned: echo after 9 s; killed: closed after 0 s; "
        + "ConnectionRefused; no power: ConnectionReset after 9 s; ")]
    [InlineData("AbortedAccept", "Faulted; standard input is open: True\n")]
    [InlineData("Disk", "exit: b; power loss: a; power loss: ab\n")]
    [InlineData("Unsupported", "new Socket(InterNetwork, Dgram) is not simulated. Only TCP is.; The DNS lookup of '127.0.0.1' is not simulated.")]
    [InlineData("FinalizerHoldsLock", "entered after 0 steps\n")]
    [InlineData("FinalizerHoldsMonitor", "entered after 0 steps\n")]
    [InlineData("FinalizerAwaitsMonitor", "released\n")]
    [InlineData("Deadlock", "Deadlock: every thread is blocked")]
    [InlineData("EndlessLoop", "Step 1 on scenario did not end within 1 s")]
    [InlineData("Crash", "Unhandled exception on scenario: System.InvalidOperationException: broken")]
    public async Task A_probe_prints_its_expected_observation(string probe, string expected)
    {
        var output = await RunAsync(probe, seed: 1);
        Assert.True(output.StartsWith(expected, StringComparison.Ordinal), output);
    }

    [Fact]
    public async Task The_seed_decides_the_order_of_tasks_and_every_source_of_randomness()
    {
        var runs = await Task.WhenAll(RunAsync("Entropy", 1), RunAsync("Entropy", 1), RunAsync("Entropy", 2));

        Assert.Equal(runs[0], runs[1]);
        Assert.Equal(7, runs[0].Split(' ').Except(runs[2].Split(' ')).Count());
    }

    private async Task<string> RunAsync(string probe, int seed)
    {
        var result = await Script.RunAsync("artifacts/bin/ActorDist.Simulation.Probes/release/ActorDist.Simulation.Probes", Folder.Path, probe, $"{seed}");
        Assert.True(result.ExitCode == 0, $"{result}");
        return result.Output;
    }
}
