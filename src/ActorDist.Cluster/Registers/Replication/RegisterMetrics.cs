using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>Records register latency by outcome. Without a listener, it costs one comparison.</summary>
internal static class RegisterMetrics
{
    private const string OutcomeTag = "actordist.register.outcome";
    private const string ReadTag = "actordist.register.read";

    private static readonly Meter Meter = new("ActorDist.Registers");

    private static readonly Histogram<double> Duration = Meter.CreateHistogram<double>(
        "actordist.register.operation.duration", "s", "Operation latency on this node, from submission to reply");

    private static readonly Dictionary<(OutcomeKind Kind, bool IsRead), TagList> Tags = Enum.GetValues<OutcomeKind>()
        .SelectMany(kind => (bool[])[false, true], (kind, isRead) => (kind, isRead))
        .ToDictionary(key => key, key => new TagList { { OutcomeTag, key.kind.ToString().ToLowerInvariant() }, { ReadTag, key.isRead } });

    /// <summary>Records a final reply. Replies that only ask for a retry are not counted.</summary>
    public static void Answered(Operation operation, in Outcome outcome)
    {
        // Do not count a fingerprint mismatch (Reused) as a failure. Nodes cause it deliberately, to detect which release stored a record.
        if (outcome.Name is not (NameVerdict.LookAgain or NameVerdict.NoRoom or NameVerdict.Locked or NameVerdict.Reused))
            Record(operation.TakenAt, outcome.Kind, operation.Read is not null);
    }

    /// <summary>Records an operation whose retries have been abandoned, and returns its answer unchanged.</summary>
    public static ConsensusAnswer GivenUp(long began, ConsensusAnswer answer, bool isRead)
    {
        Record(began, answer.Outcome.Kind, isRead);
        return answer;
    }

    private static void Record(long began, OutcomeKind outcome, bool isRead)
    {
        if (Duration.Enabled)
            Duration.Record(Stopwatch.GetElapsedTime(began).TotalSeconds, Tags[(outcome, isRead)]);
    }
}
