using System.Text.Json;
using ActorDist.Lab.Exercises;
using ActorDist.Lab.Reports;
using ActorDist.Lab.Verdicts;
using ActorDist.Testbed.Processes;
using CliWrap;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>Starts <c>actordist-sim</c>, the only program that links both the node and the lab.</summary>
internal static class SimulationHostProcess
{
    private static readonly DirectoryInfo Own = new(Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory));
    private static readonly string Program = Path.GetFullPath(Path.Combine(Own.FullName, "../../ActorDist.SimulationHost", Own.Name, "actordist-sim.dll"));

    /// <summary>Creates the patched runtime if necessary. Returns why the simulator cannot run here, or null.</summary>
    public static async Task<string?> PrepareAsync(bool compile, CancellationToken cancellation) => File.Exists(Program)
        ? await ErrorOfAsync([compile ? "--compile" : "--prepare"], cancellation)
        : "The simulator is not part of the packages. Run this command through ./scripts/lab.sh in a source checkout.";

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

    /// <summary>Runs an exercise, and leaves the nodes' log in a folder.</summary>
    public static async Task<ExerciseOutcome> RunAsync(ExerciseRequest request, string folder, CancellationToken cancellation)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, ExerciseRequest.FileName), JsonSerializer.Serialize(request), cancellation);
        if (await ErrorOfAsync(["--exercise", folder], cancellation) is { } error)
            return new ExerciseOutcome(Verdict.Unknown, $"The run stopped. {error}");
        var outcome = await File.ReadAllTextAsync(Path.Combine(folder, ExerciseOutcome.FileName), cancellation);
        return JsonSerializer.Deserialize<ExerciseOutcome>(outcome)!;
    }

    // The host's watchdog bounds this wait.
    private static async Task<string?> ErrorOfAsync(string[] arguments, CancellationToken cancellation)
    {
        var result = await Tool.ResultOfAsync(Cli.Wrap("dotnet").WithArguments([Program, .. arguments]), cancellation);
        if (result.IsSuccess)
            return null;

        return result.StandardError.Trim() is { Length: > 0 } error ? error : $"The simulator exited with code {result.ExitCode}.";
    }
}
