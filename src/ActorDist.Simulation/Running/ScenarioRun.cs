using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Scheduling;
using Trace = ActorDist.Simulation.Scheduling.Trace;

namespace ActorDist.Simulation.Running;

/// <summary>Runs in a simulation process. Calls one scenario with one seed, and saves the outcome.</summary>
internal static class ScenarioRun
{
    private static readonly TimeSpan AttachTimeout = TimeSpan.FromMinutes(10);
    private static readonly ErrorWatch Errors = new();
    private static TimelineEvent[] RejectedOperations = [];

    /// <summary>The rule for <see cref="Ownership.Track"/>. The testbed sets it for Akka's mailboxes.</summary>
    public static Func<object, SimulatedProcess?> OwnerOf { get; set; } = _ => null;

    /// <summary>The operations that an exception names as its counterexample. The testbed sets it for its checkers.</summary>
    public static Func<Exception, IEnumerable<TimelineEvent>> CounterexampleOf { get; set; } = _ => [];

    /// <summary>Text for the seed's output, whether it passes or fails.</summary>
    public static List<string> Notes { get; } = [];

    public static void RunAndExit(string folder)
    {
        var request = JsonSerializer.Deserialize<SeedRequest>(File.ReadAllText(Path.Combine(folder, SeedRequest.FileName)))!;
        var failure = request.WaitsForDebugger && !WaitForDebugger(request)
            ? $"No debugger attached to process {Environment.ProcessId} within {AttachTimeout.TotalMinutes} minutes."
            : Simulate(request, folder);
        var outcome = new SeedOutcome(failure, Scheduler.Now.TotalSeconds, Environment.CpuUsage.TotalTime.TotalSeconds, Trace.Hash, Trace.StepHash)
        {
            FaultsDrawn = RandomFaults.Drawn,
            Notes = [.. Notes],
            Events = [.. Timeline.Events],
            AroundCounterexample = Counterexample.Surroundings(RejectedOperations, Timeline.Events, Errors.Events),
            Hints =
            [
                .. Network.Machines.Where(each => each.LastError is not null).Select(each => $"Last error on {each.Name}: {each.LastError}"),
                .. Network.UnknownPorts.Values.Select(call =>
                    $"{call} was refused. Nothing in the simulation listens there, and real servers cannot be reached."),
            ],
        };
        File.WriteAllText(Path.Combine(folder, SeedOutcome.FileName), JsonSerializer.Serialize(outcome));
        Simulator.Exit(0);
    }

    private static bool WaitForDebugger(SeedRequest request)
    {
        // Not Console.Out, whose initialization would change the run.
        using var output = new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true };
        output.WriteLine($"Seed {request.Seed} of {request.Name} waits for a debugger. Attach to process {Environment.ProcessId}.");
        return SpinWait.SpinUntil(() => Debugger.IsAttached, AttachTimeout);
    }

    private static string? Simulate(SeedRequest request, string folder)
    {
        MachineLog.Capture(folder).Written = Errors.Read;
        (SimulatedWorld.IsActive, SimulatedWorld.Seed, RandomFaults.Selected) = (true, request.Seed, request.Faults);
        AppContext.SetSwitch("ActorDist.Verification.CountCpuTime", isEnabled: true);
        if (request.IsCopy)
            (Statics.Tests, Content.Original) = (Assembly.Load(AssemblyName.GetAssemblyName(request.Tests)), Path.GetDirectoryName(request.Tests));
        // Stop the run instead of only throwing. A retry loop or a recording would swallow the exception, and the test would time out or
        // even pass.
        Simulator.Rejected = reason => Simulator.Stop($"{Machine.Current.Name}: {reason}\n{new StackTrace(2, fNeedFileInfo: true)}");
        Network.ScenarioReceived = RandomFaults.Replied;
        Scheduler.At(TimeSpan.FromMinutes(request.MaxSimulatedMinutes), () => Simulator.Stop(
            $"The test did not end within {request.MaxSimulatedMinutes} simulated minutes. If it needs longer, set MaxSimulatedMinutes."));
        return Simulator.Run(request.Seed, async () =>
        {
            Ownership.Track(OwnerOf);
            try
            {
                await request.Call.InvokeAsync();
            }
            catch (Exception e)
            {
                RejectedOperations = [.. CounterexampleOf(e.GetBaseException())];
                Simulator.Stop(e.ToString());
            }
        });
    }
}
