using System.Diagnostics;
using ActorDist.Verification.Judgements;

namespace ActorDist.Bench.Checkers;

/// <summary>Times repeated checker runs, after one warm-up run.</summary>
internal sealed class CheckerTimer(int runs, CancellationToken cancellation)
{
    /// <summary>Times a function that checks a whole set of histories.</summary>
    public CheckerRow Measure(string histories, string name, long operations, Func<IReadOnlyList<Verdict>> judge)
    {
        var judged = judge();
        var milliseconds = new double[runs];
        var allocated = GC.GetTotalAllocatedBytes();
        for (var run = 0; run < runs; run++)
        {
            cancellation.ThrowIfCancellationRequested();
            var from = Stopwatch.GetTimestamp();
            judged = judge();
            milliseconds[run] = Stopwatch.GetElapsedTime(from).TotalMilliseconds;
        }

        allocated = (GC.GetTotalAllocatedBytes() - allocated) / runs;
        Array.Sort(milliseconds);
        return new CheckerRow(
            histories, name, judged.Count, operations, Count(Verdict.Held), Count(Verdict.Violated), Count(Verdict.Unknown),
            milliseconds[(runs - 1) / 2], milliseconds[^1], allocated / (1024.0 * 1024));

        int Count(Verdict verdict) => judged.Count(each => each == verdict);
    }
}
