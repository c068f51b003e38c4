using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Telemetry;

/// <summary>How long a capability's operations take, by what was asked and what is known of them afterwards. Costs a comparison when nobody listens.</summary>
/// <param name="capability">Its name, as metrics have it: quorum.</param>
/// <param name="what">What tells its operations apart: operation.</param>
internal sealed class OperationTimes(string capability, string what)
{
    private readonly string _what = $"actordist.{capability}.{what}";
    private readonly string _outcome = $"actordist.{capability}.outcome";
    private readonly Histogram<double> _duration = new Meter("ActorDist.Operations").CreateHistogram<double>(
        $"actordist.{capability}.operation.duration", "s", "Operation latency on this node, from submission to reply");

    /// <summary>Hands an answer on, and takes its time.</summary>
    /// <param name="asked">What was asked: one of a few words.</param>
    /// <param name="answer">The answer; one that throws has failed.</param>
    /// <param name="outcomeOf">What is known of it.</param>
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
