using ActorDist.Lab.Demo;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.SimulationHost;

/// <summary>Runs a sequence of plans, each on new machines, and stops at the first that does not pass.</summary>
internal static class Batch
{
    /// <summary>The size of each plan's port range. Plans cannot reuse ports, because static HTTP clients keep their connections.</summary>
    private const int PortsPerPlan = 400;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Returns the last outcome, and adds the others to <paramref name="earlier"/>.</summary>
    public static async Task<ClusterOutcome> RunAsync(ClusterPlan first, string folder, MachineLog log, List<ClusterOutcome> earlier)
    {
        for (var plan = first; ; plan = first.Then[earlier.Count - 1])
        {
            var isLast = earlier.Count == first.Then.Count;
            var outcome = await RunAsync(() => new Scenario(plan, folder, log, earlier.Count * PortsPerPlan).RunAsync(reportIfHeld: first.Then.Count == 0));
            if (isLast || outcome.Verdict != Verdict.Held)
                return outcome;
            earlier.Add(outcome);
            Simulator.ExtendTimeout();
        }
    }

    /// <summary>The clients run in a process of their own, so that their timers and connections end with the scenario.</summary>
    private static async Task<ClusterOutcome> RunAsync(Func<Task<ClusterOutcome>> scenario)
    {
        var (began, cpu) = (Scheduler.Now, Environment.CpuUsage.TotalTime);
        ClusterOutcome? outcome = null;
        var clients = new Machine("clients");
        clients.Start(async () => outcome = await scenario());
        // The watchdog bounds this wait.
        while (clients.IsRunning)
            await Task.Delay(Interval, CancellationToken.None);
        return outcome! with
        {
            SimulatedSeconds = Math.Round((Scheduler.Now - began).TotalSeconds, 1),
            CpuSeconds = Math.Round((Environment.CpuUsage.TotalTime - cpu).TotalSeconds, 1),
        };
    }
}
