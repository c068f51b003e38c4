using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Verdicts;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>Starts <c>actordist-sim</c>, the only program that links both the node and the lab.</summary>
internal static class SimulationHostProcess
{
    private static readonly SimulatorProgram Host = new("ActorDist.SimulationHost", "actordist-sim");

    /// <summary>Creates the patched runtime if necessary. Returns why the simulator cannot run here, or null.</summary>
    public static Task<string?> PrepareAsync(bool compile, CancellationToken cancellation) =>
        Host.ErrorOfAsync(compile ? "--compile" : "--prepare", cancellation);

    /// <summary>Runs a plan, and leaves the plan, the nodes' logs and the report in a folder.</summary>
    public static async Task<ClusterOutcome> RunAsync(ClusterPlan plan, string folder, CancellationToken cancellation)
    {
        OutputFolder.Claim(folder);
        await File.WriteAllTextAsync(
            Path.Combine(folder, ClusterOutcome.PlanFile), JsonSerializer.Serialize(plan, ClusterPlan.Json), cancellation);
        return await Host.ErrorOfAsync(folder, cancellation) is { } error
            ? new ClusterOutcome(plan.Seed, Verdict.Violated, $"simulator: {error}")
            : JsonSerializer.Deserialize<ClusterOutcome>(
                await File.ReadAllTextAsync(Path.Combine(folder, ClusterOutcome.OutcomeFile), cancellation), ClusterPlan.Json)!;
    }
}
