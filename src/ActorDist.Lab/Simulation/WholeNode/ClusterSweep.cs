using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Lab.Verdicts;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>Runs plans in parallel, and minimizes the fault schedule of one that failed.</summary>
/// <param name="folder">Gets a subfolder for each run that is kept.</param>
/// <param name="progress">Gets a line for each run.</param>
internal sealed class ClusterSweep(string folder, TextWriter progress)
{
    private readonly ConcurrentDictionary<int, int> _seedUses = new();

    /// <summary>The number of plans that share a process.</summary>
    public int BatchSize { get; init; } = 1;

    /// <summary>No batch starts after this time.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.MaxValue;

    /// <summary>Returns the outcomes in the order of their seeds. A sweep of several plans keeps only the runs that did not hold.</summary>
    public async Task<IReadOnlyList<ClusterOutcome>> RunAsync(
        IEnumerable<ClusterPlan> plans, int count, int jobs, bool keepGoing, CancellationToken cancellation)
    {
        List<ClusterOutcome> outcomes = [];
        var (stops, clock) = (false, Stopwatch.StartNew());
        await Parallel.ForEachAsync(
            plans.Chunk(BatchSize).TakeWhile(_ => GoesOn()),
            new ParallelOptions { MaxDegreeOfParallelism = jobs, CancellationToken = cancellation },
            async (batch, token) =>
            {
                for (List<ClusterPlan> left = [.. batch]; left.Count > 0 && GoesOn();)
                {
                    var ended = await RunBatchAsync(left, keepIfHeld: count == 1, token);
                    lock (outcomes)
                    {
                        foreach (var (plan, outcome) in left.Zip(ended))
                        {
                            outcomes.Add(outcome);
                            stops |= outcome.IsInvalid || (!keepGoing && outcome.Verdict == Verdict.Violated);
                            progress.WriteLine($"[{outcomes.Count}/{count}] {Describe(plan, outcome)}");
                        }
                    }

                    left.RemoveRange(0, ended.Count);
                }
            });
        return [.. outcomes.OrderBy(outcome => outcome.Seed)];

        bool GoesOn() => !Volatile.Read(ref stops) && clock.Elapsed < TimeLimit;
    }

    /// <summary>Minimizes a run of this sweep, with the earlier seeds of its batch if it needs them.</summary>
    public Task<(ClusterPlan Plan, ClusterOutcome Outcome)> MinimizeAsync(ClusterOutcome failure, CancellationToken cancellation)
    {
        var first = ClusterPlan.Read(failure.Plan!);
        List<ClusterPlan> batch = [first, .. first.Then];
        return new Minimizer(plan => RunAsync(plan, Path.Combine(folder, "minimized"), cancellation), progress)
            .RunAsync(batch[..(batch.FindLastIndex(plan => plan.Seed == failure.Seed) + 1)], failure);
    }

    private static async Task<ClusterOutcome> RunAsync(ClusterPlan plan, string own, CancellationToken cancellation) =>
        await SimulationHostProcess.RunAsync(plan, own, cancellation) with { Plan = Path.Combine(own, ClusterOutcome.PlanFile) };

    /// <summary>Returns the outcomes up to the first that did not hold.</summary>
    private async Task<List<ClusterOutcome>> RunBatchAsync(List<ClusterPlan> plans, bool keepIfHeld, CancellationToken cancellation)
    {
        // Written plans may share a seed, and a later one must not replace the folder of an earlier failure.
        var uses = _seedUses.AddOrUpdate(plans[0].Seed, 1, (_, earlier) => earlier + 1);
        var own = Path.Combine(folder, uses == 1 ? $"seed-{plans[0].Seed}" : $"seed-{plans[0].Seed}-{uses}");
        var last = await RunAsync(ClusterPlan.Batch(plans), own, cancellation);
        if (last.Verdict == Verdict.Held && !keepIfHeld)
        {
            Directory.Delete(own, recursive: true);
            last = last with { Report = null, Plan = null };
        }

        return [.. last.Earlier ?? [], last with { Earlier = null }];
    }

    private static string Describe(ClusterPlan plan, ClusterOutcome outcome) =>
        $"seed {plan.Seed}: {outcome.Verdict.ToString().ToLowerInvariant()}; {plan.Nodes} nodes, {plan.Workloads.Count} workloads; "
        + $"{outcome.Faults} faults, {outcome.Operations} operations; {outcome.SimulatedSeconds:0} s simulated in {outcome.CpuSeconds:0.0} s of CPU time; "
        + $"trace {outcome.TraceHash}{(outcome.Reason is null ? "" : $"{Environment.NewLine}  {outcome.Reason}")}";
}
