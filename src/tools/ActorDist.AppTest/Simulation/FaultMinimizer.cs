using System.Diagnostics;
using ActorDist.AppTest.Runs;

namespace ActorDist.AppTest.Simulation;

/// <summary>Reruns a violated seed with fewer faults, for as long as the same kind of violation remains.</summary>
/// <param name="run">Runs the seed with only these faults.</param>
/// <param name="budget">No new rerun begins after this time.</param>
internal sealed class FaultMinimizer(Func<IReadOnlyList<int>, Task<TestResult>> run, TimeSpan budget)
{
    /// <summary>Returns the fewest faults that were found to cause it, or null if every rerun needed them all.</summary>
    public async Task<(IReadOnlyList<int> Faults, TestResult Result)?> RunAsync(TestResult violated)
    {
        var clock = Stopwatch.StartNew();
        var kept = violated.Injected;
        (IReadOnlyList<int>, TestResult)? best = null;
        var tried = new HashSet<string>(StringComparer.Ordinal) { string.Join(',', kept) };
        while (clock.Elapsed < budget && Smaller(kept).FirstOrDefault(fewer => tried.Add(string.Join(',', fewer))) is { } candidate)
        {
            var result = await run(candidate);
            if (result.Kind != violated.Kind)
                continue;

            kept = result.Injected;
            best = (kept, result);
        }

        return best;
    }

    /// <summary>A run ends at its first violation, so the last fault alone is the likeliest cause.</summary>
    private static IEnumerable<IReadOnlyList<int>> Smaller(IReadOnlyList<int> faults)
    {
        if (faults.Count == 0)
            yield break;

        yield return [faults[^1]];
        yield return [];
        foreach (var dropped in faults)
            yield return [.. faults.Where(fault => fault != dropped)];
    }
}
