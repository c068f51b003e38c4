namespace ActorDist.Lab.Traffic;

/// <summary>Counts the answers of an application. Thread-safe.</summary>
internal sealed class AppTally(AppAnswers empty)
{
    private readonly Lock _gate = new();
    private volatile AppAnswers _totals = empty;

    public TrafficSeconds Seconds { get; } = new(countsFailures: true);

    public AppAnswers Totals => _totals with { Skipped = Seconds.AllSkipped };

    /// <summary>Ends a request with its last answer. <paramref name="expected"/> is the text that it must contain, if any.</summary>
    public void Close(AppAnswer answer, string? expected, TimeSpan latency)
    {
        if (!answer.IsSuccess)
        {
            Change(totals => totals with { Failed = totals.Failed + 1, LastFailure = answer.Shortened() });
            Seconds.Failed();
            return;
        }

        if (expected is not null && !answer.Text.Contains(expected, StringComparison.Ordinal))
        {
            Change(totals => totals with { Wrong = totals.Wrong + 1, LastWrong = answer.Shortened() });
            Seconds.Wrong();
            return;
        }

        Change(totals => totals with { Succeeded = totals.Succeeded + 1, LastSuccess = answer.Shortened() });
        Seconds.Acknowledged(latency);
    }

    public void SetFinalReads(FinalReadResult result) => Change(totals => totals with
    {
        Lost = result.Lost,
        Repeated = result.Repeated,
        Unverified = result.Unverified,
        LastWrong = result.Witness?.Shortened() ?? totals.LastWrong,
    });

    public void SetWatched(IEnumerable<AppAnswer> answers) =>
        Change(totals => totals with { Watched = [.. answers.Select(answer => answer.Shortened())] });

    private void Change(Func<AppAnswers, AppAnswers> change)
    {
        lock (_gate)
            _totals = change(_totals);
    }
}
