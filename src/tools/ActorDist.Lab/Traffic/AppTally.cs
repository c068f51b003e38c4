using ActorDist.Lab.AppChecks;

namespace ActorDist.Lab.Traffic;

/// <summary>Counts the answers of an application. Thread-safe.</summary>
internal sealed class AppTally(AppAnswers empty)
{
    private readonly Lock _gate = new();
    private volatile AppAnswers _totals = empty;

    public TrafficSeconds Seconds { get; } = new(countsFailures: true);

    public AppAnswers Totals => _totals with { Skipped = Seconds.AllSkipped };

    public void Succeeded(AppAnswer answer, TimeSpan latency)
    {
        Change(totals => totals with { Succeeded = totals.Succeeded + 1, LastSuccess = answer.Shortened() });
        Seconds.Acknowledged(latency);
    }

    public void Failed(AppAnswer answer)
    {
        Change(totals => totals with { Failed = totals.Failed + 1, LastFailure = answer.Shortened() });
        Seconds.Failed();
    }

    public void Wrong(AppAnswer answer)
    {
        Change(totals => totals with { Wrong = totals.Wrong + 1, LastWrong = answer.Shortened() });
        Seconds.Wrong();
    }

    /// <summary>The first violation keeps its story. A later audit may only raise the counts.</summary>
    public void SetViolation(Violation violation, IReadOnlyList<StoryStep> story) => Change(totals => totals with
    {
        Finding = totals.Finding ?? violation.Sentence,
        Story = totals.Finding is null ? story : totals.Story,
        Lost = Math.Max(totals.Lost, violation.Kind == ViolationKind.Lost ? violation.Count : 0),
        Repeated = Math.Max(totals.Repeated, violation.Kind == ViolationKind.Repeated ? violation.Count : 0),
    });

    public void SetUnverified(string? reason) => Change(totals => totals with { Unverified = reason });

    public void SetWatched(IEnumerable<AppAnswer> answers) =>
        Change(totals => totals with { Watched = [.. answers.Select(answer => answer.Shortened())] });

    private void Change(Func<AppAnswers, AppAnswers> change)
    {
        lock (_gate)
            _totals = change(_totals);
    }
}
