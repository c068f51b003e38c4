namespace ActorDist.Lab.Traffic;

/// <summary>Counts the requests to an application, in total and by the second. Thread-safe.</summary>
internal sealed class AppTally(AppAnswers empty)
{
    private readonly Lock _gate = new();
    private readonly List<double> _latencies = [];
    private AppAnswers _totals = empty;
    private AppAnswers _sampled = empty;
    private int _open;
    private int _sent;
    private int _retries;
    private int _skipped;

    public AppAnswers Totals
    {
        get
        {
            lock (_gate)
                return _totals;
        }
    }

    /// <summary>Counts a request as sent, or as skipped if that many are open.</summary>
    public bool TryOpen(int limit)
    {
        lock (_gate)
        {
            if (_open >= limit)
            {
                _skipped++;
                _totals = _totals with { Skipped = _totals.Skipped + 1 };
                return false;
            }

            _open++;
            _sent++;
            return true;
        }
    }

    public void CountRetry()
    {
        lock (_gate)
            _retries++;
    }

    /// <summary>Ends a request with its last answer. <paramref name="expected"/> is the text that it must contain, if any.</summary>
    /// <returns>Whether it succeeded.</returns>
    public bool Close(AppAnswer answer, string? expected, TimeSpan latency)
    {
        lock (_gate)
        {
            _open--;
            var before = _totals.Succeeded;
            if (answer.IsSuccess)
                _latencies.Add(Math.Round(latency.TotalMilliseconds, 1));

            if (!answer.IsSuccess)
                _totals = _totals with { Failed = _totals.Failed + 1, LastFailure = answer.Shortened() };
            else if (expected is not null && !answer.Text.Contains(expected, StringComparison.Ordinal))
                _totals = _totals with { Wrong = _totals.Wrong + 1, LastWrong = answer.Shortened() };
            else
                _totals = _totals with { Succeeded = _totals.Succeeded + 1, LastSuccess = answer.Shortened() };
            return _totals.Succeeded > before;
        }
    }

    public void SetFinalReads(FinalReadResult result)
    {
        lock (_gate)
        {
            _totals = _totals with
            {
                Lost = result.Lost,
                Repeated = result.Repeated,
                Unverified = result.Unverified,
                LastWrong = result.Witness?.Shortened() ?? _totals.LastWrong,
            };
        }
    }

    public void SetWatched(IEnumerable<AppAnswer> answers)
    {
        lock (_gate)
            _totals = _totals with { Watched = [.. answers.Select(answer => answer.Shortened())] };
    }

    /// <summary>What has happened since the last sample.</summary>
    public TrafficSample Sample(DateTimeOffset at)
    {
        lock (_gate)
        {
            _latencies.Sort();
            double? median = _latencies.Count > 0 ? _latencies[_latencies.Count / 2] : null;
            double? slowest = _latencies.Count > 0 ? _latencies[^1] : null;
            var sample = new TrafficSample(at, _sent, _totals.Succeeded - _sampled.Succeeded, _open, _retries, median, slowest, _skipped)
            {
                Failed = _totals.Failed - _sampled.Failed,
                Wrong = _totals.Wrong - _sampled.Wrong,
            };
            _sampled = _totals;
            _latencies.Clear();
            _sent = 0;
            _retries = 0;
            _skipped = 0;
            return sample;
        }
    }
}
