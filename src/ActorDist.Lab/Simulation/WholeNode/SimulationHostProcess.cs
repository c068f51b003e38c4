using System.Diagnostics;
using System.Text.Json;
using ActorDist.Lab.Reports;
using ActorDist.Lab.Verdicts;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>Starts <c>actordist-sim</c>, the only program that links both the node and the lab.</summary>
internal static class SimulationHostProcess
{
    private static readonly DirectoryInfo Own = new(Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory));
    private static readonly string Program = Path.GetFullPath(Path.Combine(Own.FullName, "../../ActorDist.SimulationHost", Own.Name, "actordist-sim.dll"));

    /// <summary>Creates the patched runtime if necessary. Returns why the simulator cannot run here, or null.</summary>
    public static async Task<string?> PrepareAsync(bool compile, CancellationToken cancellation) => File.Exists(Program)
        ? await ErrorOfAsync([compile ? "--compile" : "--prepare"], cancellation)
        : "The simulator is not part of the packages. Run ./scripts/lab.sh simulate cluster in a source checkout.";

    /// <summary>Runs a plan, and leaves the plan, the nodes' logs and the report in a folder.</summary>
    public static async Task<ClusterOutcome> RunAsync(ClusterPlan plan, string folder, CancellationToken cancellation)
    {
        OutputFolder.Claim(folder);
        await File.WriteAllTextAsync(Path.Combine(folder, ClusterOutcome.PlanFile), JsonSerializer.Serialize(plan, ClusterPlan.Json), cancellation);
        return await ErrorOfAsync([folder], cancellation) is { } error
            ? new ClusterOutcome(plan.Seed, Verdict.Violated, $"simulator: {error}")
            : JsonSerializer.Deserialize<ClusterOutcome>(
                await File.ReadAllTextAsync(Path.Combine(folder, ClusterOutcome.OutcomeFile), cancellation), ClusterPlan.Json)!;
    }

    // The host's watchdog bounds this wait.
    private static async Task<string?> ErrorOfAsync(string[] arguments, CancellationToken cancellation)
    {
        using var process = Process.Start(new ProcessStartInfo("dotnet", [Program, .. arguments]) { UseShellExecute = false, RedirectStandardError = true })!;
        await using var kill = cancellation.Register(() => process.Kill(entireProcessTree: true));
        var error = (await process.StandardError.ReadToEndAsync(CancellationToken.None)).Trim();
        await process.WaitForExitAsync(CancellationToken.None);
        cancellation.ThrowIfCancellationRequested();
        return process.ExitCode == 0 ? null : error.Length > 0 ? error : $"The simulator exited with code {process.ExitCode}.";
    }
}
