using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Mutants;
using ActorDist.Simulation;
using ActorDist.Simulation.Runtime;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.SimulationHost;

/// <summary>Restarts itself on the patched runtime, runs a test or the plan in a folder, and writes the outcome there.</summary>
internal static class Launcher
{
    private const int CannotRun = 2;

    private static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan RunTimeout = TimeSpan.FromMinutes(15);

    private static int Main(string[] args)
    {
        if (args is not [var argument and not "--help", .. var test] || test.Length is not (0 or 3))
            return Reject("Usage: actordist-sim FOLDER [ASSEMBLY CLASS TEST] | --prepare | --compile. Use it through: lab.sh simulate cluster");
        if (Hooks.AreAvailable)
            Simulate(argument, test);
        try
        {
            var crossgen = AppContext.GetData("ActorDist.Simulation.Crossgen") as string;
            var runtime = PrivateRuntime.Prepare(
                Path.Combine(AppContext.BaseDirectory, "../../../simulation-runtime"), argument is "--compile" && File.Exists(crossgen) ? crossgen : null);
            return argument is "--prepare" or "--compile" ? 0 : Restart(runtime, Path.GetFullPath(argument), test);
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

    private static int Restart(PrivateRuntime runtime, string folder, string[] test)
    {
        var (plan, mutants) = (ReadPlan(folder), Mutant.All.Select(mutant => mutant.Name).ToList());
        if (plan.Mutant is not null && !mutants.Contains(plan.Mutant, StringComparer.Ordinal))
            return Reject($"'{plan.Mutant}' is not a mutant. Choose one of: {string.Join(", ", mutants)}");

        var start = runtime.StartInfo(plan.Seed, [typeof(Launcher).Assembly.Location, folder, .. test]);
        start.WorkingDirectory = Directory.CreateDirectory(Path.Combine(folder, $"disks-{Guid.NewGuid():N}")).FullName;
        start.Environment["TMPDIR"] = "/proc/self/cwd";
        // Each collection scans the stacks of all simulated threads, so fewer are faster. This is 128 MiB in hexadecimal.
        start.Environment.TryAdd("DOTNET_GCgen0size", "8000000");
        // Settings from the caller's environment would make a plan mean different things to different people.
        foreach (var name in start.Environment.Keys.Where(IsNodeSetting).ToList())
            start.Environment.Remove(name);
        using var process = Process.Start(start)!;
        process.WaitForExit();
        Directory.Delete(start.WorkingDirectory, recursive: true);
        return process.ExitCode;

        static bool IsNodeSetting(string name) => name.Split('_') is ["OTEL", ..] or ["ACTORDIST", not "SIMULATION", ..];
    }

    /// <summary>The disks are temporary, so the real syncs of RocksDB and SQLite would only cost time.</summary>
    private static void SkipRealSyncs()
    {
        try
        {
            Mutants.Storage.IgnoredSyncs.Begin();
        }
        catch (Win32Exception e)
        {
            Console.Error.WriteLine($"The run is slower, because real syncs cannot be turned off: {e.Message}");
        }
    }

    private static void Simulate(string folder, string[] test)
    {
        // The disk model sees the framework's sync, but not the node's direct call to libc.
        AppContext.SetSwitch("ActorDist.Storage.PortableSync", isEnabled: true);
        var plan = ReadPlan(folder);
        var log = new MachineLog(Path.Combine(folder, "nodes.log"));
        SkipRealSyncs();
        Console.SetOut(log);
        Console.SetError(log);
        var trace = Environment.GetEnvironmentVariable("ACTORDIST_SIMULATION_TRACE") is "1" ? new StreamWriter(Path.Combine(folder, "trace.log")) : null;
        Simulation.Scheduling.Trace.Log = trace;

        ClusterOutcome? outcome = null;
        var failure = Simulator.Run(plan.Seed, async () => outcome = await RunAsync(), StepTimeout, RunTimeout);
        if (failure is not null && outcome?.Verdict != Verdict.Violated)
            outcome = new ClusterOutcome(plan.Seed, Verdict.Unknown, $"simulator: {failure}");
        outcome = outcome! with
        {
            SimulatedSeconds = Math.Round(Scheduler.Now.TotalSeconds, 1),
            CpuSeconds = Math.Round(Environment.CpuUsage.TotalTime.TotalSeconds, 1),
        };
        trace?.Flush();
        File.WriteAllText(Path.Combine(folder, ClusterOutcome.OutcomeFile), JsonSerializer.Serialize(outcome, ClusterPlan.Json));
        SaveCoverage();
        Simulator.Exit(0);

        async Task<ClusterOutcome> RunAsync()
        {
            if (test is not [var assembly, var type, var method])
                return await new Scenario(plan, folder, log).RunAsync();
            await TestRun.RunAsync(assembly, type, method);
            return new ClusterOutcome(plan.Seed, Verdict.Held, Reason: null);
        }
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
