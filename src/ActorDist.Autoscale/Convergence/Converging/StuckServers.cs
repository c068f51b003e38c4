using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>Sets aside a server whose steps keep failing, such as a locked one, so that the rest of its group still scales.</summary>
internal sealed class StuckServers(ConvergerLimits limits)
{
    private const int BusyAttempts = 3;
    private readonly SortedDictionary<string, Failure> _failures = new(StringComparer.Ordinal);

    public IEnumerable<string> Errors => _failures.Values.Where(failure => failure.IsStuck).Select(failure => failure.Error);

    /// <summary>Records the end of a step.</summary>
    /// <returns>Whether its server is set aside, so that the failure does not end the round.</returns>
    public bool Record(PlanStep step, in CloudAnswer answer, long nowMs)
    {
        if (step.ServerId is not { } server || answer.Outcome is CloudOutcome.Stale || answer.RetryAfter is not null)
            return false;
        _failures.Remove(server, out var earlier);
        if (answer.Outcome is CloudOutcome.Done)
            return false;
        var count = (earlier?.Count ?? 0) + 1;
        var isStuck = earlier is { IsStuck: true } || count >= answer.Outcome switch
        {
            CloudOutcome.Refused => 1,
            CloudOutcome.Busy => BusyAttempts,
            _ => limits.MaxRetries,
        };
        _failures[server] = new Failure(count, isStuck, nowMs, $"{answer.Error} ({step.Words})");
        return isStuck;
    }

    public ListingGap AddTo(ListingGap gap, long nowMs) => _failures.Count == 0 ? gap : gap with
    {
        Stuck = Stuck(_ => true),
        Deferred = Stuck(failure => Math.Abs(nowMs - failure.AtMs) < limits.LastRetry.TotalMilliseconds),
    };

    /// <summary>Forgets the servers that no longer need a step.</summary>
    public void KeepOnly(IReadOnlyList<string> unsettled)
    {
        foreach (var server in _failures.Keys.Except(unsettled, StringComparer.Ordinal).ToArray())
            _failures.Remove(server);
    }

    private HashSet<string> Stuck(Func<Failure, bool> condition) =>
        _failures.Where(each => each.Value.IsStuck && condition(each.Value)).Select(each => each.Key).ToHashSet(StringComparer.Ordinal);

    private sealed record Failure(int Count, bool IsStuck, long AtMs, string Error);
}
