using ActorDist.Lab.Demo;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>Runs plans in parallel, and minimizes the fault schedule of one that failed.</summary>
/// <param name="folder">Gets a subfolder for each run that is kept.</param>
/// <param name="progress">Gets a line for each run.</param>
internal sealed class ClusterSweep(string folder, TextWriter progress)
{
    /// <summary>The plan that <see cref="MinimizeAsync"/> found.</summary>
    public string MinimizedPlan => Path.Combine(Minimized, ClusterOutcome.PlanFile);

    private string Minimized => Path.Combine(folder, "minimized");

    /// <summary>Returns the outcomes in the order of their seeds. A sweep of several plans keeps only the runs that did not hold.</summary>
    public async Task<IReadOnlyList<ClusterOutcome>> RunAsync(
        IEnumerable<ClusterPlan> plans, int count, int jobs, bool keepGoing, CancellationToken cancellation)
    {
        List<ClusterOutcome> outcomes = [];
        var violated = false;
        await Parallel.ForEachAsync(
            plans.TakeWhile(_ => keepGoing || !Volatile.Read(ref violated)),
            new ParallelOptions { MaxDegreeOfParallelism = jobs, CancellationToken = cancellation },
            async (plan, token) =>
            {
                var outcome = await SimulationHostProcess.RunAsync(plan, FolderOf(plan), token);
                if (outcome.Verdict == Verdict.Held && count > 1)
                {
                    Directory.Delete(FolderOf(plan), recursive: true);
                    outcome = outcome with { Report = null };
                }

                lock (outcomes)
                {
                    outcomes.Add(outcome);
                    violated |= outcome.Verdict == Verdict.Violated;
                    progress.WriteLine($"[{outcomes.Count}/{count}] {Describe(plan, outcome)}");
                }
            });
        return [.. outcomes.OrderBy(outcome => outcome.Seed)];
    }

    /// <summary>Drops each fault without which the same check still fails. Later faults go first, as they cannot change earlier events.</summary>
    public async Task<(ClusterPlan Plan, ClusterOutcome Outcome)> MinimizeAsync(ClusterPlan plan, ClusterOutcome failure, CancellationToken cancellation)
    {
        foreach (var fault in plan.Faults.Reverse())
        {
            var smaller = plan with { Faults = [.. plan.Faults.Where(other => !ReferenceEquals(other, fault))] };
            var stillFails = (await SimulationHostProcess.RunAsync(smaller, Minimized, cancellation)).FailsLike(failure);
            await progress.WriteLineAsync($"minimizing: {(stillFails ? "dropped" : "kept")} the fault {fault}");
            plan = stillFails ? smaller : plan;
        }

        return (plan, await SimulationHostProcess.RunAsync(plan, Minimized, cancellation));
    }

    public string FolderOf(ClusterPlan plan) => Path.Combine(folder, $"seed-{plan.Seed}");

    private static string Describe(ClusterPlan plan, ClusterOutcome outcome) =>
        $"seed {plan.Seed}: {outcome.Verdict.ToString().ToLowerInvariant()}; {plan.Nodes} nodes, {string.Join(", ", plan.Workloads)}; "
        + $"{outcome.Faults} faults, {outcome.Operations} operations; {outcome.SimulatedSeconds:0} s simulated in {outcome.CpuSeconds:0.0} s of CPU time; "
        + $"trace {outcome.TraceHash}{(outcome.Reason is null ? "" : $"{Environment.NewLine}  {outcome.Reason}")}";
}
