using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Simulation.WholeNode;

namespace ActorDist.SimulationHost;

/// <summary>The audit of <c>scripts/dev/seeded-bugs.sh --plans</c>. It runs each regression plan with its fix switched off.</summary>
internal static class PlanAudit
{
    /// <summary>Prints a line for each plan, and returns the exit code: 0 if every plan was violated.</summary>
    public static async Task<int> RunAsync(IEnumerable<SeededBug> bugs, string folder)
    {
        var stale = 0;
        var pairs = bugs.SelectMany(bug => bug.Plans, (bug, plan) => (Bug: bug.Name, Plan: plan));
        await Parallel.ForEachAsync(pairs, async (pair, cancellation) =>
        {
            var plan = RegressionPlans.ByName[pair.Plan] with { Bug = pair.Bug };
            var run = await SimulationHostProcess.RunAsync(plan, Path.Combine(folder, $"{pair.Plan}-{pair.Bug}"), cancellation);
            var isCaught = run.Catches(pair.Bug);
            if (!isCaught)
                Interlocked.Increment(ref stale);

            var result = run.Verdict == Verdict.Held ? "held" : run.Reason!.ReplaceLineEndings(" ");
            Console.WriteLine($"{(isCaught ? "caught" : "missed")} {pair.Bug,-36} {pair.Plan,-40} {result}");
        });
        return stale == 0 ? 0 : 1;
    }
}
