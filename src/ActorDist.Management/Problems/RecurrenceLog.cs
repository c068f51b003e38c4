using ActorDist.Management.AkkaBindings;

namespace ActorDist.Management.Problems;

/// <summary>
/// Reports the losses and failures that recur, whatever their cause and however many actors they are spread over. It has no clock, is
/// bounded in memory, and is thread-safe.
/// </summary>
internal sealed class RecurrenceLog
{
    private const int MinFailures = 5;
    private const int MaxTemplateLength = 200;

    private static readonly TimeSpan MinFailureSpan = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxFailureGap = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly StreakTable _failures = new(MaxFailureGap);
    private readonly StreakTable _dropped = new(Quiet);
    private readonly StreakTable _undelivered = new(Quiet);

    public void AddFailure(string actor, LoggedFailure failure, DateTimeOffset now)
    {
        var template = failure.Template?[..Math.Min(failure.Template.Length, MaxTemplateLength)].ReplaceLineEndings(" ");
        var what = template is null ? $"{failure.Source} logs it." : $"{failure.Source} logs: {template.TrimEnd('.')}.";
        var key = $"{ActorFamily.Of(actor)} {what} {failure.Cause?.GetType().Name}";
        var detail = failure.Cause is null ? what : $"{what} Last exception: {ExceptionText.Of(failure.Cause).TrimEnd('.')}.";
        lock (_lock)
            _failures.Add(key, actor, detail, now);
    }

    public void AddDropped(string actor, string messageType, DateTimeOffset now)
    {
        lock (_lock)
            _dropped.Add($"{ActorFamily.Of(actor)} {messageType}", actor, messageType, now);
    }

    public void AddUndelivered(string recipient, string messageType, DateTimeOffset now)
    {
        if (ActorFamily.HasGeneratedName(recipient))
            return;

        lock (_lock)
            _undelivered.Add(messageType, recipient, messageType, now);
    }

    /// <param name="now">The current time.</param>
    /// <param name="listed">The problems of <see cref="FailureLog"/>, which already names a recipient of many dead letters.</param>
    public List<Problem> Problems(DateTimeOffset now, IEnumerable<Problem> listed)
    {
        var families = listed.Where(problem => problem.Check is ProblemChecks.DeadLetters)
            .Select(problem => ActorFamily.Of(problem.Actor)).ToHashSet(StringComparer.Ordinal);
        lock (_lock)
        {
            var undelivered = _undelivered.Read(now).Where(streak => !families.Contains(ActorFamily.Of(streak.Actor)));
            return
            [
                .. _failures.Read(now).Where(streak => IsLasting(streak, now)).Select(Failure),
                .. _dropped.Read(now).Where(FailureLog.IsSurge).Select(Dropped),
                .. undelivered.Where(FailureLog.IsSurge).Select(Undelivered),
            ];
        }
    }

    private static bool IsLasting(Streak streak, DateTimeOffset now) =>
        streak.Count >= MinFailures && streak.Last - streak.First >= MinFailureSpan && streak.IsOngoing(now, Quiet);

    private static Problem Failure(Streak streak) => new(
        ProblemChecks.Failures,
        streak.Actor,
        streak.First,
        $"A failure has recurred {streak.Count} times. {streak.Detail}",
        "Find that entry in the node's log, which has its details.")
    {
        Subject = $"{ActorFamily.Of(streak.Actor)} {streak.First:O}",
    };

    private static Problem Dropped(Streak streak) => new(
        ProblemChecks.DeadLetters,
        streak.Actor,
        streak.First,
        $"Akka dropped {streak.Count} messages of the type {streak.Detail} here.",
        "Check that the extractor returns an entity ID and a shard ID, that no buffer is full, and that a supervised child runs.")
    {
        Subject = $"dropped {ActorFamily.Of(streak.Actor)} {streak.Detail}",
    };

    private static Problem Undelivered(Streak streak) => new(
        ProblemChecks.DeadLetters,
        streak.Actor,
        streak.First,
        $"{streak.Count} messages of the type {streak.Detail} were not delivered, to this and other actors.",
        "Check why the recipients have stopped or were never started. If the loss is intended, mark the type IDeadLetterSuppression.")
    {
        Subject = $"undelivered {streak.Detail}",
    };
}
