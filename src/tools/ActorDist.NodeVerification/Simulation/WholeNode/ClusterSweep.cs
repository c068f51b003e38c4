using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Verdicts;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>Runs plans in parallel, each in its own process, and minimizes the fault schedule of one that failed.</summary>
/// <param name="folder">Gets a subfolder for each run that is kept.</param>
/// <param name="progress">Gets a line for each run.</param>
internal sealed class ClusterSweep(string folder, TextWriter progress)
{
    private readonly ConcurrentDictionary<int, int> _seedUses = new();

    /// <summary>No plan starts after this time.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.MaxValue;

    /// <summary>Returns the outcomes in the order of their seeds. A sweep of several plans keeps only the runs that did not hold.</summary>
    public async Task<IReadOnlyList<ClusterOutcome>> RunAsync(
        IEnumerable<ClusterPlan> plans, int count, int jobs, bool keepGoing, CancellationToken cancellation)
    {
        List<ClusterOutcome> outcomes = [];
        var stops = false;
        var clock = Stopwatch.StartNew();
        await Parallel.ForEachAsync(
            plans.TakeWhile(_ => !Volatile.Read(ref stops) && clock.Elapsed < TimeLimit),
            new ParallelOptions { MaxDegreeOfParallelism = jobs, CancellationToken = cancellation },
            async (plan, token) =>
            {
                var outcome = await RunInNewFolderAsync(plan, keepIfHeld: count == 1, token);
                lock (outcomes)
                {
                    outcomes.Add(outcome);
                    stops |= outcome.IsInvalid || (!keepGoing && outcome.Verdict == Verdict.Violated);
                    progress.WriteLine($"[{outcomes.Count}/{count}] {Describe(plan, outcome)}");
                }
            });
        return [.. outcomes.OrderBy(outcome => outcome.Seed)];
    }

    /// <summary>Minimizes a run of this sweep.</summary>
    public Task<(ClusterPlan Plan, ClusterOutcome Outcome)> MinimizeAsync(ClusterOutcome failure, CancellationToken cancellation) =>
        new Minimizer(plan => RunAsync(plan, Path.Combine(folder, "minimized"), cancellation), progress)
            .RunAsync(ClusterPlan.Read(failure.Plan!), failure);

    private static async Task<ClusterOutcome> RunAsync(ClusterPlan plan, string own, CancellationToken cancellation) =>
        await SimulationHostProcess.RunAsync(plan, own, cancellation) with { Plan = Path.Combine(own, ClusterOutcome.PlanFile) };

    private async Task<ClusterOutcome> RunInNewFolderAsync(ClusterPlan plan, bool keepIfHeld, CancellationToken cancellation)
    {
        // Written plans may share a seed, and a later one must not replace the folder of an earlier failure.
        var uses = _seedUses.AddOrUpdate(plan.Seed, 1, (_, earlier) => earlier + 1);
        var own = Path.Combine(folder, uses == 1 ? $"seed-{plan.Seed}" : $"seed-{plan.Seed}-{uses}");
        var outcome = await RunAsync(plan, own, cancellation);
        if (outcome.Verdict != Verdict.Held || keepIfHeld)
            return outcome;

        Directory.Delete(own, recursive: true);
        return outcome with { Report = null, Plan = null };
    }

    private static string Describe(ClusterPlan plan, ClusterOutcome outcome) =>
        $"seed {plan.Seed}: {outcome.Verdict.ToString().ToLowerInvariant()}; {plan.Nodes} nodes, {plan.Workloads.Count} workloads; "
        + $"{outcome.Faults} faults, {outcome.Operations} operations; {outcome.SimulatedSeconds:0} s simulated in {outcome.CpuSeconds:0.0} s of CPU time; "
        + $"trace {outcome.TraceHash}{(outcome.Reason is null ? "" : $"{Environment.NewLine}  {outcome.Reason}")}";
}
