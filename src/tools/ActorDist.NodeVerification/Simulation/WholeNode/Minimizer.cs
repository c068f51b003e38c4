namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>Drops the parts of a failed plan without which the same check still fails.</summary>
/// <param name="run">Runs a plan in a new process.</param>
/// <param name="progress">Gets a line for each attempt.</param>
internal sealed class Minimizer(Func<ClusterPlan, Task<ClusterOutcome>> run, TextWriter progress)
{
    private const int MostRuns = 60;

    /// <summary>Returns the plan's remainder and its outcome, which replays.</summary>
    public async Task<(ClusterPlan Plan, ClusterOutcome Outcome)> RunAsync(ClusterPlan plan, ClusterOutcome failure)
    {
        var runs = 0;
        if (plan.Workloads.Count > 1)
        {
            var failed = plan.Workloads.Intersect([failure.Check!], StringComparer.Ordinal);
            await TryAsync(plan with { Workloads = [.. failed] }, "the other workloads");
        }

        for (var size = plan.Faults.Count; size > 0; size = Math.Min(size / 2, plan.Faults.Count))
        {
            // Later faults go first, because they change earlier events least.
            foreach (var dropped in plan.Faults.Reverse().Chunk(size).TakeWhile(_ => runs < MostRuns))
            {
                var what = dropped is [var only] ? $"the fault {only}" : $"{dropped.Length} of {plan.Faults.Count} faults";
                await TryAsync(plan with { Faults = [.. plan.Faults.Where(fault => !dropped.Contains(fault))] }, what);
            }
        }

        return (plan, await run(plan));

        async Task TryAsync(ClusterPlan smaller, string dropped)
        {
            runs++;
            var outcome = await run(smaller);
            var stillFails = outcome.FailsLike(failure);
            await progress.WriteLineAsync($"minimizing: {(stillFails ? "dropped" : "kept")} {dropped}");
            if (stillFails)
                plan = smaller;
            else if (outcome.Reason is not null)
                await progress.WriteLineAsync($"  that attempt ended differently: {outcome.Reason}");
        }
    }
}
