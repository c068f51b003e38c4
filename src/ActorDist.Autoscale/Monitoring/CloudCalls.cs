using System.Diagnostics.Metrics;
using ActorDist.Autoscale.Cloud;
using ActorDist.Cluster.Health;

namespace ActorDist.Autoscale.Monitoring;

/// <summary>The outcomes of this node's cloud calls, by operation, so that working listings cannot hide failing creations.</summary>
internal sealed class CloudCalls(TimeProvider time)
{
    private const string Check = "cloud-calls";

    /// <summary>How long calls must keep failing. A count would not do, because one broken connection fails several at once.</summary>
    private static readonly TimeSpan ReportAfter = TimeSpan.FromSeconds(5);

    /// <summary>A call that is still needed is retried within this time, plus any delay that the cloud asked for.</summary>
    private static readonly TimeSpan FailureLifetime = TimeSpan.FromMinutes(2);

    private static readonly string[] Operations = ["fence", "list", "find", "create", "delete", "disown", "attach", "drain", "detach"];
    private static readonly string[] Outcomes = ["done", "refused", "failed"];

    private readonly Lock _gate = new();
    private readonly Dictionary<(string Operation, string Outcome), long> _counts = [];
    private readonly Dictionary<string, Failures> _failures = new(StringComparer.Ordinal);

    /// <summary>A refusal, such as a quota, shows that the cloud works. The group reports it.</summary>
    public void Record(string operation, CloudAnswer answer)
    {
        var hasFailed = answer.Outcome is CloudOutcome.Busy or CloudOutcome.Unknown;
        var key = (operation, hasFailed ? "failed" : answer.Outcome is CloudOutcome.Done ? "done" : "refused");
        var now = time.GetElapsedTime(0);
        lock (_gate)
        {
            _counts[key] = _counts.GetValueOrDefault(key) + 1;
            var first = _failures.Remove(operation, out var last) && now < last.Until ? last.First : now;
            if (hasFailed)
                _failures[operation] = new(first, now, now + FailureLifetime + answer.RetryAfter.GetValueOrDefault(), answer.Error);
        }
    }

    /// <summary>Includes zeros, because Prometheus sees no increase in the first sample of a series.</summary>
    public IEnumerable<Measurement<long>> Measure()
    {
        lock (_gate)
        {
            return
            [
                .. Operations.SelectMany(_ => Outcomes, (operation, outcome) => new Measurement<long>(
                    _counts.GetValueOrDefault((operation, outcome)),
                    new KeyValuePair<string, object?>("actordist.operation", operation),
                    new KeyValuePair<string, object?>("actordist.outcome", outcome))),
            ];
        }
    }

    public IReadOnlyList<HealthFinding> Findings()
    {
        lock (_gate)
        {
            return
            [
                .. from failure in _failures
                   where failure.Value.Last - failure.Value.First >= ReportAfter && time.GetElapsedTime(0) < failure.Value.Until
                   select new HealthFinding(
                       Check,
                       HealthStatus.Warning,
                       $"The cloud's {failure.Key} calls fail: {failure.Value.Error.ReplaceLineEndings(" ").TrimEnd('.')}.",
                       "Check the cloud, and the node's address and credentials for it."),
            ];
        }
    }

    /// <summary>Consecutive failures of one operation, in monotonic time.</summary>
    private sealed record Failures(TimeSpan First, TimeSpan Last, TimeSpan Until, string Error);
}
