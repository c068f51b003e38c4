using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Verdicts;
using ActorDist.Mutants;
using ActorDist.Simulation;
using ActorDist.Simulation.Runtime;
using ActorDist.SimulationHost.Exercises;

namespace ActorDist.SimulationHost;

/// <summary>Restarts itself on the patched runtime, runs the plan in a folder, and writes the outcome there.</summary>
internal static class Launcher
{
    private const int CannotRun = 2;

    private static string RuntimeCache => Path.Combine(AppContext.BaseDirectory, "../../../simulation-runtime");

    private static async Task<int> Main(string[] args)
    {
        if (args is ["--bugs", var list, var folder, var first, var count, var tries, .. var names])
        {
            var bugs = SeededBug.Parse(await File.ReadAllTextAsync(list)).IntersectBy(names, bug => bug.Name, StringComparer.Ordinal);
            return await new BugSearch(folder).RunAsync([.. bugs], [.. Enumerable.Range(Number(first), Number(count))], Number(tries));
        }

        if (args is ["--exercise", var exercise])
            return await RunExerciseAsync(Path.GetFullPath(exercise));
        if (args is not [var argument and not "--help"])
            return Reject("Usage: actordist-sim FOLDER | --prepare | --compile. Use it through: lab.sh simulate cluster");
        if (Hooks.AreAvailable)
            Simulate(argument);
        try
        {
            var crossgen = AppContext.GetData("ActorDist.Simulation.Crossgen") as string;
            var runtime = PrivateRuntime.Prepare(RuntimeCache, argument is "--compile" && File.Exists(crossgen) ? crossgen : null);
            return argument is "--prepare" or "--compile" ? 0 : await RestartAsync(runtime, Path.GetFullPath(argument));
        }
        catch (PlatformNotSupportedException e)
        {
            return Reject(e.Message);
        }
    }

    private static async Task<int> RunExerciseAsync(string folder)
    {
        var run = new ExerciseRun(folder);
        if (Hooks.AreAvailable)
            run.SimulateAndExit();
        run.Prepare();
        var (exitCode, error) = await PrivateRuntime.Prepare(RuntimeCache).RunAsync(
            run.Request.Seed, folder, [typeof(Launcher).Assembly.Location, "--exercise", folder], Tune, CancellationToken.None);
        await Console.Error.WriteAsync(error);
        return exitCode;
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

        var (exitCode, error) = await runtime.RunAsync(
            plan.Seed, folder, [typeof(Launcher).Assembly.Location, folder], Tune, CancellationToken.None);
        await Console.Error.WriteAsync(error);
        return exitCode;
    }

    /// <summary>These settings save CPU time and leave the trace as it is. Their numbers are hexadecimal.</summary>
    private static void Tune(ProcessStartInfo start)
    {
        const int BatchPolicy = 3;
        // Optimize without delay. By default, the JIT waits until no new method has run for a while, and a simulation keeps reaching new
        // ones.
        start.Environment.TryAdd("DOTNET_TC_CallCountingDelayMs", "0");
        start.Environment["DOTNET_TC_CallCountThreshold"] = "1000";
        start.Environment["DOTNET_GCgen0size"] = Environment.GetEnvironmentVariable("DOTNET_GCgen0size") ?? "2000000";
        // Use batch scheduling, which the child inherits. Without it, each woken thread preempts the one that is about to sleep. A failure
        // costs only speed.
        _ = SetScheduler(pid: 0, BatchPolicy, priority: [0]);
    }

    [DllImport("libc", EntryPoint = "sched_setscheduler")]
    private static extern int SetScheduler(int pid, int policy, int[] priority);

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
