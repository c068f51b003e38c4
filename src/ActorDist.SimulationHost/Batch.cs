using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Verdicts;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.SimulationHost;

/// <summary>Runs a sequence of plans, each on new machines, and stops at the first that does not pass without a seeded bug.</summary>
internal static class Batch
{
    /// <summary>The size of each plan's port range. Plans cannot reuse ports, because static HTTP clients keep their connections.</summary>
    private const int PortsPerPlan = 400;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Returns the last outcome, and adds the others to <paramref name="earlier"/>.</summary>
    public static async Task<ClusterOutcome> RunAsync(ClusterPlan first, string folder, MachineLog log, List<ClusterOutcome> earlier)
    {
        HashSet<string> caught = new(StringComparer.Ordinal);
        for (var plan = first; ; plan = first.Then[earlier.Count - 1])
        {
            var (isLast, ports) = (earlier.Count == first.Then.Count, earlier.Count * PortsPerPlan);
            var outcome = plan.Bug is not null && caught.Contains(plan.Bug)
                ? new ClusterOutcome(plan.Seed, Verdict.Unknown, "skipped: an earlier plan has caught the bug")
                : await RunAsync(plan.Bug, () => new Scenario(plan, folder, log, ports).RunAsync(reportIfHeld: first.Then.Count == 0));
            if (plan.Bug is not null && outcome.Catches(plan.Bug))
                caught.Add(plan.Bug);
            if (isLast || outcome.FailsWithout(plan.Bug) || (outcome.Verdict != Verdict.Held && plan.Bug is null))
                return outcome;
            earlier.Add(outcome);
            Simulator.ExtendTimeout();
        }
    }

    /// <summary>The clients run in a process of their own, so that their timers and connections end with the scenario.</summary>
    private static async Task<ClusterOutcome> RunAsync(string? bug, Func<Task<ClusterOutcome>> scenario)
    {
        // scripts/seeded-bugs.sh compiles each switch into a call of this function.
        Dictionary<string, int> switches = new(StringComparer.Ordinal);
        AppContext.SetData("SeededBug", (string name) =>
        {
            switches[name] = switches.GetValueOrDefault(name) + 1;
            return string.Equals(name, bug, StringComparison.Ordinal);
        });
        var (began, cpu) = (Scheduler.Now, Environment.CpuUsage.TotalTime);
        ClusterOutcome? outcome = null;
        var clients = new Machine("clients");
        clients.Start(async () => outcome = await scenario());
        // The watchdog bounds this wait.
        while (clients.IsRunning)
            await Task.Delay(Interval, CancellationToken.None);
        if (bug is not null && outcome!.Verdict == Verdict.Held && !switches.ContainsKey(bug))
            outcome = outcome with { Verdict = Verdict.Unknown, Reason = $"bug: the run never reached '{bug}'. Use scripts/seeded-bugs.sh." };
        return outcome! with
        {
            Switches = switches.Count > 0 ? switches : null,
            SimulatedSeconds = Math.Round((Scheduler.Now - began).TotalSeconds, 1),
            CpuSeconds = Math.Round((Environment.CpuUsage.TotalTime - cpu).TotalSeconds, 1),
        };
    }
}
