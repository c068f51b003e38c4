using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.SimulationHost;

/// <summary>Runs the one plan of this process. A second one would inherit its clock, random numbers and static fields.</summary>
internal static class PlanRun
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>The clients run on a machine of their own, so that their timers and connections end with the scenario.</summary>
    public static async Task<ClusterOutcome> RunAsync(ClusterPlan plan, string folder, MachineLog log)
    {
        var bug = plan.Bug;
        // scripts/dev/seeded-bugs.sh compiles each switch into a call of this function.
        Dictionary<string, int> switches = new(StringComparer.Ordinal);
        AppContext.SetData("SeededBug", (string name) =>
        {
            switches[name] = switches.GetValueOrDefault(name) + 1;
            return string.Equals(name, bug, StringComparison.Ordinal);
        });
        ClusterOutcome? outcome = null;
        var clients = new Machine("clients");
        clients.Start(async () => outcome = await new Scenario(plan, folder, log).RunAsync());
        // The watchdog bounds this wait.
        while (clients.IsRunning)
            await Task.Delay(Interval, CancellationToken.None);
        if (bug is not null && outcome!.Verdict == Verdict.Held && !switches.ContainsKey(bug))
            outcome = outcome with { Verdict = Verdict.Unknown, Reason = $"bug: the run never reached '{bug}'. Use scripts/dev/seeded-bugs.sh." };
        return outcome! with
        {
            Switches = switches.Count > 0 ? switches : null,
            SimulatedSeconds = Math.Round(Scheduler.Now.TotalSeconds, 1),
            CpuSeconds = Math.Round(Environment.CpuUsage.TotalTime.TotalSeconds, 1),
        };
    }
}
