using System.Globalization;
using System.Text.Json;
using ActorDist.Harness.Verdicts;
using ActorDist.Mutants;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.Simulation;
using ActorDist.Simulation.Runtime;

namespace ActorDist.SimulationHost;

/// <summary>Restarts itself on the patched runtime, runs the plan in a folder, and writes the outcome there.</summary>
internal static class Launcher
{
    private const int CannotRun = 2;

    private static async Task<int> Main(string[] args)
    {
        if (args is ["--bugs", var list, var folder, var first, var count, var tries, .. var names])
        {
            var bugs = await SeededBug.ReadAsync(list, names);
            return await new BugSearch(folder).RunAsync(bugs, [.. Enumerable.Range(Number(first), Number(count))], Number(tries));
        }

        if (args is ["--plans", var file, var runs, .. var chosen])
            return await PlanAudit.RunAsync(await SeededBug.ReadAsync(file, chosen), runs);

        if (args is not [var argument and not "--help"])
            return Reject("Usage: actordist-sim FOLDER | --prepare | --compile. Use it through: lab.sh simulate cluster");
        if (Hooks.AreAvailable)
            Simulate(argument);
        try
        {
            var crossgen = AppContext.GetData("ActorDist.Simulation.Crossgen") as string;
            var runtime = PrivateRuntime.Prepare(HostRuntime.Cache, argument is "--compile" && File.Exists(crossgen) ? crossgen : null);
            return argument is "--prepare" or "--compile" ? 0 : await RestartAsync(runtime, Path.GetFullPath(argument));
        }
        catch (PlatformNotSupportedException e)
        {
            return Reject(e.Message);
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static int Reject(string reason)
    {
        Console.Error.WriteLine(reason);
        return CannotRun;
    }

    private static ClusterPlan ReadPlan(string folder) =>
        JsonSerializer.Deserialize<ClusterPlan>(File.ReadAllText(Path.Combine(folder, ClusterOutcome.PlanFile)), ClusterPlan.Json)!;

    private static void Save(string folder, ClusterOutcome outcome) =>
        File.WriteAllText(Path.Combine(folder, ClusterOutcome.OutcomeFile), JsonSerializer.Serialize(outcome, ClusterPlan.Json));

    private static async Task<int> RestartAsync(PrivateRuntime runtime, string folder)
    {
        var plan = ReadPlan(folder);
        var mutants = Mutant.All.Select(mutant => mutant.Name).ToList();
        if (plan.Mutant is { } unknown && !mutants.Contains(unknown, StringComparer.Ordinal))
        {
            Save(folder, ClusterOutcome.Invalid(plan.Seed, $"'{unknown}' is not a mutant. Choose one of: {string.Join(", ", mutants)}"));
            return 0;
        }

        return await HostRuntime.RestartAsync(runtime, plan.Seed, folder);
    }

    private static void Simulate(string folder)
    {
        StartupHook.Initialize();
        var (plan, log) = (ReadPlan(folder), MachineLog.Capture(folder));
        ClusterOutcome? outcome = null;
        var failure = Simulator.Run(plan.Seed, async () => outcome = await PlanRun.RunAsync(plan, folder, log));
        if (failure is not null && outcome?.Verdict != Verdict.Violated)
            outcome = new ClusterOutcome(plan.Seed, Verdict.Violated, $"simulator: {failure}");
        else if (failure is not null)
            outcome = outcome! with { Reason = $"{outcome.Reason} | The simulator also failed: {failure}" };
        Save(folder, outcome!);
        SaveCoverage();
        Simulator.Exit(0);
    }

    /// <summary>Saves Coverlet's hit counts. It normally does that in an exit handler, which the simulator does not run.</summary>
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
