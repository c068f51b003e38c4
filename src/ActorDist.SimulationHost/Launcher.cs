using System.Text.Json;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Mutants;
using ActorDist.Simulation;
using ActorDist.Simulation.Runtime;

namespace ActorDist.SimulationHost;

/// <summary>Restarts itself on the patched runtime, runs the plan in a folder, and writes the outcome there.</summary>
internal static class Launcher
{
    private const int CannotRun = 2;

    private static async Task<int> Main(string[] args)
    {
        if (args is not [var argument and not "--help"])
            return Reject("Usage: actordist-sim FOLDER | --prepare | --compile. Use it through: lab.sh simulate cluster");
        if (Hooks.AreAvailable)
            Simulate(argument);
        try
        {
            var crossgen = AppContext.GetData("ActorDist.Simulation.Crossgen") as string;
            var runtime = PrivateRuntime.Prepare(
                Path.Combine(AppContext.BaseDirectory, "../../../simulation-runtime"), argument is "--compile" && File.Exists(crossgen) ? crossgen : null);
            return argument is "--prepare" or "--compile" ? 0 : await RestartAsync(runtime, Path.GetFullPath(argument));
        }
        catch (PlatformNotSupportedException e)
        {
            return Reject(e.Message);
        }
    }

    private static int Reject(string reason)
    {
        Console.Error.WriteLine(reason);
        return CannotRun;
    }

    private static ClusterPlan ReadPlan(string folder) =>
        JsonSerializer.Deserialize<ClusterPlan>(File.ReadAllText(Path.Combine(folder, ClusterOutcome.PlanFile)), ClusterPlan.Json)!;

    private static async Task<int> RestartAsync(PrivateRuntime runtime, string folder)
    {
        var (plan, mutants) = (ReadPlan(folder), Mutant.All.Select(mutant => mutant.Name).ToList());
        if (plan.Mutant is not null && !mutants.Contains(plan.Mutant, StringComparer.Ordinal))
            return Reject($"'{plan.Mutant}' is not a mutant. Choose one of: {string.Join(", ", mutants)}");

        var (exitCode, error) = await runtime.RunAsync(
            plan.Seed, folder, [typeof(Launcher).Assembly.Location, folder], configure: null, CancellationToken.None);
        await Console.Error.WriteAsync(error);
        return exitCode;
    }

    private static void Simulate(string folder)
    {
        StartupHook.Initialize();
        var (plan, log) = (ReadPlan(folder), MachineLog.Capture(folder));
        ClusterOutcome? outcome = null;
        var failure = Simulator.Run(plan.Seed, async () => outcome = await Batch.RunAsync(plan, folder, log));
        if (failure is not null && outcome?.Verdict != Verdict.Violated)
            outcome = new ClusterOutcome(plan.Seed, Verdict.Unknown, $"simulator: {failure}");
        File.WriteAllText(Path.Combine(folder, ClusterOutcome.OutcomeFile), JsonSerializer.Serialize(outcome, ClusterPlan.Json));
        SaveCoverage();
        Simulator.Exit(0);
    }

    /// <summary>Coverlet saves its counts in an exit handler, and the simulator runs none.</summary>
    private static void SaveCoverage()
    {
        if (Environment.GetEnvironmentVariable("ACTORDIST_SIMULATION_COVERAGE") is not "1")
            return;
        foreach (var tracker in AppDomain.CurrentDomain.GetAssemblies().Where(each => each.FullName!.StartsWith("actordist", StringComparison.OrdinalIgnoreCase))
            .SelectMany(each => each.GetTypes()).Where(type => type.Namespace is "Coverlet.Core.Instrumentation.Tracker"))
        {
            tracker.GetMethod("UnloadModule")!.Invoke(null, [null, EventArgs.Empty]);
        }
    }
}
