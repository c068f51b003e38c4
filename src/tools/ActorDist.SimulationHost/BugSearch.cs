using System.Collections.Concurrent;
using System.Text.Json;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.NodeVerification.Simulation.WholeNode;

namespace ActorDist.SimulationHost;

/// <summary>The search of <c>scripts/dev/seeded-bugs.sh</c>. It runs each seed without a bug, then each bug on seeds that reach it.</summary>
/// <param name="folder">Keeps the outcomes without a bug for later searches on the same build.</param>
internal sealed class BugSearch(string folder)
{
    private const int Unreliable = 3;
    private const int SeedsBetweenSaves = 20;

    /// <summary>The violations in runs that never reached their bug.</summary>
    private readonly ConcurrentQueue<ClusterOutcome> _unexplained = new();

    /// <summary>Prints a line for each bug, and returns the exit code.</summary>
    public async Task<int> RunAsync(IReadOnlyList<SeededBug> bugs, IReadOnlyList<int> seeds, int tries)
    {
        var clean = await RunWithoutBugsAsync(seeds);
        var written = await RunWrittenPlansAsync(bugs);
        var spent = await SearchAsync(bugs, clean.FindAll(run => run.Verdict == Verdict.Held), tries);
        Console.WriteLine($"CPU time: {spent:0} s with bugs, and {clean.Sum(run => run.CpuSeconds):0} s for {clean.Count} seeds without. "
            + $"Their median is {clean.Select(run => run.CpuSeconds).Order().ElementAt(clean.Count / 2):0.0} s.");
        List<ClusterOutcome> violated = [.. clean.Concat(written).Where(run => run.FailsWithout(bug: null)), .. _unexplained];
        foreach (var run in violated)
        {
            Console.WriteLine($"The result is not reliable. Seed {run.Seed} fails without a bug: {run.Reason}");
            Console.WriteLine($"Its plan and logs are in {Path.GetDirectoryName(run.Plan)}");
        }

        return violated.Count > 0 ? Unreliable : 0;
    }

    /// <summary>Only written plans check times and tie-breaks.</summary>
    private static bool NeedsWrittenPlans(SeededBug bug) => bug.Checks.Contains(Expectation.Check, StringComparer.Ordinal);

    private static List<ClusterPlan> WrittenPlans() =>
        [.. RegressionPlans.All.Where(plan => plan.Expect.Count > 0).OrderByDescending(plan => plan.Expect.Count)];

    private static IEnumerable<ClusterPlan> PlansToTry(SeededBug bug, List<ClusterOutcome> clean, int tries) =>
        NeedsWrittenPlans(bug) ? WrittenPlans() : bug.SeedsToTry(clean).Take(tries).Select(ClusterPlan.Of);

    private static void Print(string bug, List<ClusterOutcome> runs)
    {
        var cost = $"{bug,-36} {runs.Count,2} seeds {runs.Sum(run => run.CpuSeconds),6:0.0} s";
        Console.WriteLine(runs.Find(run => run.Catches(bug)) is { } caught
            ? $"caught {cost}  seed {caught.Seed}, {caught.Reason!.ReplaceLineEndings(" ")}"
            : $"missed {cost}  {string.Join(", ", runs.Select(run => $"{run.Seed} {run.Reason ?? "held"}"))}");
    }

    private async Task<List<ClusterOutcome>> RunWithoutBugsAsync(IReadOnlyList<int> seeds)
    {
        var sweep = new ClusterSweep(folder, Console.Out);
        foreach (var chunk in seeds.Where(seed => !File.Exists(FileOf(seed))).Select(ClusterPlan.Of).Chunk(SeedsBetweenSaves))
        {
            var runs = await sweep.RunAsync(chunk, chunk.Length, Environment.ProcessorCount, keepGoing: true, CancellationToken.None);
            foreach (var run in runs)
                await File.WriteAllTextAsync(FileOf(run.Seed), JsonSerializer.Serialize(run, ClusterPlan.Json));
        }

        return [.. seeds.Select(seed => JsonSerializer.Deserialize<ClusterOutcome>(File.ReadAllText(FileOf(seed)), ClusterPlan.Json)!)];

        string FileOf(int seed) => Path.Combine(folder, $"seed-{seed}.json");
    }

    /// <summary>A plan that fails without a bug would seem to catch every bug that it reaches.</summary>
    private async Task<IReadOnlyList<ClusterOutcome>> RunWrittenPlansAsync(IReadOnlyList<SeededBug> bugs)
    {
        if (!bugs.Any(NeedsWrittenPlans))
            return [];

        var plans = WrittenPlans();
        var sweep = new ClusterSweep(Path.Combine(folder, "written"), Console.Out);
        return await sweep.RunAsync(plans, plans.Count, Environment.ProcessorCount, keepGoing: false, CancellationToken.None);
    }

    /// <summary>Returns the CPU seconds of all attempts.</summary>
    private async Task<double> SearchAsync(IReadOnlyList<SeededBug> bugs, List<ClusterOutcome> clean, int tries)
    {
        ConcurrentQueue<ClusterOutcome> all = new();
        await Parallel.ForEachAsync(bugs, async (bug, cancellation) =>
        {
            List<ClusterOutcome> runs = [];
            foreach (var plan in PlansToTry(bug, clean, tries))
            {
                var run = await TryAsync(plan with { Bug = bug.Name }, Path.Combine(folder, $"{bug.Name}-{runs.Count}"), cancellation);
                runs.Add(run);
                all.Enqueue(run);
                if (run.Catches(bug.Name))
                    break;
            }

            Print(bug.Name, runs);
        });
        return all.Sum(run => run.CpuSeconds);
    }

    /// <summary>Keeps the run's folder only if the bug does not explain its violation.</summary>
    private async Task<ClusterOutcome> TryAsync(ClusterPlan plan, string own, CancellationToken cancellation)
    {
        var run = await SimulationHostProcess.RunAsync(plan, own, cancellation);
        if (run.FailsWithout(plan.Bug))
            _unexplained.Enqueue(run with { Plan = Path.Combine(own, ClusterOutcome.PlanFile) });
        else
            Directory.Delete(own, recursive: true);
        return run;
    }
}
