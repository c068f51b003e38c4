namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>Drops the parts of a failed plan without which the same check still fails.</summary>
/// <param name="run">Runs a plan, with those that follow it, in a new process.</param>
/// <param name="progress">Gets a line for each attempt.</param>
internal sealed class Minimizer(Func<ClusterPlan, Task<ClusterOutcome>> run, TextWriter progress)
{
    /// <summary>
    /// The budget of runs for minimizing. An attempt that also replays the earlier seeds of a batch uses one run for each.
    /// </summary>
    private const int MostRuns = 60;

    /// <summary>The batch ends with the plan that failed. The result is that plan's remainder and its outcome, which replays.</summary>
    public async Task<(ClusterPlan Plan, ClusterOutcome Outcome)> RunAsync(IReadOnlyList<ClusterPlan> batch, ClusterOutcome failure)
    {
        var (earlier, plan, runs) = (batch.SkipLast(1).ToArray(), batch[^1], 0);
        // Drop the earlier seeds only if the failure remains without them, because they change the order of events.
        if (earlier.Length > 0 && await FailsAsync([], plan, "the earlier seeds of the batch"))
            earlier = [];
        if (plan.Workloads.Count > 1)
            await FailsAsync(earlier, plan with { Workloads = [.. plan.Workloads.Intersect([failure.Check!], StringComparer.Ordinal)] }, "the other workloads");
        for (var size = plan.Faults.Count; size > 0; size = Math.Min(size / 2, plan.Faults.Count))
        {
            // Later faults go first, because they change earlier events least.
            foreach (var dropped in plan.Faults.Reverse().Chunk(size).TakeWhile(_ => runs < MostRuns))
            {
                var what = dropped is [var only] ? $"the fault {only}" : $"{dropped.Length} of {plan.Faults.Count} faults";
                await FailsAsync(earlier, plan with { Faults = [.. plan.Faults.Where(fault => !dropped.Contains(fault))] }, what);
            }
        }

        return (plan, await run(ClusterPlan.Batch([.. earlier, plan])));

        async Task<bool> FailsAsync(ClusterPlan[] before, ClusterPlan smaller, string dropped)
        {
            runs += before.Length + 1;
            var outcome = await run(ClusterPlan.Batch([.. before, smaller]));
            var stillFails = outcome.FailsLike(failure);
            await progress.WriteLineAsync($"minimizing: {(stillFails ? "dropped" : "kept")} {dropped}");
            if (!stillFails && outcome.Reason is not null)
                await progress.WriteLineAsync($"  that attempt ended differently: {outcome.Reason}");
            plan = stillFails ? smaller : plan;
            return stillFails;
        }
    }
}
