using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Telemetry;

/// <summary>Records a feature's latency by operation and outcome. Without a listener, it costs one comparison.</summary>
/// <param name="capability">The feature's name in metrics, such as "quorum".</param>
/// <param name="what">The name of the tag that distinguishes operations, such as "operation".</param>
internal sealed class OperationTimes(string capability, string what)
{
    private readonly string _what = $"actordist.{capability}.{what}";
    private readonly string _outcome = $"actordist.{capability}.outcome";
    private readonly Histogram<double> _duration = new Meter("ActorDist.Operations").CreateHistogram<double>(
        $"actordist.{capability}.operation.duration", "s", "Operation latency on this node, from submission to reply");

    /// <summary>Awaits an operation and records its latency.</summary>
    /// <param name="asked">The tag value, from a small fixed set.</param>
    /// <param name="answer">The operation. An exception counts as failed.</param>
    /// <param name="outcomeOf">Extracts the outcome from the result.</param>
    public async Task<T> MeasureAsync<T>(string asked, Task<T> answer, Func<T, OutcomeKind> outcomeOf)
    {
        if (!_duration.Enabled)
            return await answer;
        var (startedAt, outcome) = (Stopwatch.GetTimestamp(), "failed");
        try
        {
            var result = await answer;
            outcome = outcomeOf(result) switch
            {
                OutcomeKind.Done => "done",
                OutcomeKind.Unknown => "unknown",
                _ => outcome,
            };
            return result;
        }
        finally
        {
            _duration.Record(Stopwatch.GetElapsedTime(startedAt).TotalSeconds, new TagList { { _what, asked }, { _outcome, outcome } });
        }
    }
}
