using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Lab.AppChecks;

namespace ActorDist.AppTest.Runs;

/// <summary>The calls of a check as totals and as marks of a timeline. Neither holds a query or a body.</summary>
internal static class CallSummary
{
    public static Dictionary<string, long> CountsOf(CheckHistory history)
    {
        var writes = history.Keys.SelectMany(key => key.Writes).ToList();
        return new Dictionary<string, long>(StringComparer.Ordinal)
        {
            ["writes"] = writes.Count,
            ["acknowledged"] = writes.Count(write => write.Acknowledgement is not null),
            ["resent"] = writes.Count(write => write.Attempts.Count > 1),
            ["reads"] = history.Keys.Sum(key => key.Reads.Count),
            ["keys"] = history.Keys.Count,
        };
    }

    /// <summary>A long run is thinned evenly, so that its report stays small.</summary>
    public static List<Mark> MarksOf(CheckHistory history)
    {
        var marks = (
            from key in history.Keys
            from write in key.Writes
            from attempt in write.Attempts
            orderby attempt.From
            select new Mark(
                attempt.From, MarkKind.Operation, "Writes", attempt.Node, $"{write.Route}: {write.Label}",
                attempt.IsAcknowledged ? "ok" : "unknown", Until: attempt.To)).ToList();
        var stride = 1 + (marks.Count / Playback.MaxOperations);
        return [.. marks.Where((_, index) => index % stride == 0)];
    }
}
