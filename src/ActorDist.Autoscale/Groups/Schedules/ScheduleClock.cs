using System.Globalization;
using Cronos;

namespace ActorDist.Autoscale.Groups.Schedules;

/// <summary>
/// Computes the due and upcoming runs of a group's schedules. Progress is stored in the group's register, so a run fires only once even if
/// the owner changes. A run that is overdue by more than the misfire window is skipped.
/// </summary>
internal static class ScheduleClock
{
    /// <summary><see cref="Due"/> returns this many occurrences per schedule. Later ones follow once these have fired.</summary>
    public const int MaxMissed = 100;

    private const int MaxCounted = 10_000;

    /// <summary>Whether the text is a five-field cron expression. Macros such as <c>@daily</c> are not accepted.</summary>
    public static bool IsCron(string text) => !text.StartsWith('@') && CronExpression.TryParse(text, out _);

    /// <summary>Returns the due runs in chronological order.</summary>
    /// <param name="schedules">The schedules.</param>
    /// <param name="nowMs">The current time in Unix milliseconds.</param>
    /// <param name="misfireMs">How late a run may still fire.</param>
    public static IReadOnlyList<Occurrence> Due(IEnumerable<GroupSchedule> schedules, long nowMs, long misfireMs) =>
    [
        .. schedules.SelectMany(schedule => Between(schedule, Math.Max(schedule.AfterMs, nowMs - misfireMs), nowMs).Take(MaxMissed))
            .OrderBy(occurrence => occurrence.AtMs).ThenBy(occurrence => occurrence.Schedule.PolicyId),
    ];

    /// <summary>Returns the time of the next run, or null if there is none. Times are in Unix milliseconds.</summary>
    public static long? Next(IEnumerable<GroupSchedule> schedules, long nowMs) => schedules.Min(schedule =>
    {
        var afterMs = Math.Max(nowMs, schedule.AfterMs);
        var next = schedule.AtMs ?? CronAfter(schedule.Cron!, afterMs);
        return next <= afterMs || next > schedule.SkippedUntilMs ? null : next;
    });

    /// <summary>When the owner next has a run to fire or skip. This may be in the past. Null if there is none.</summary>
    internal static long? NextWork(IEnumerable<GroupSchedule> schedules, long nowMs, long misfireMs) => schedules.Min(schedule =>
        schedule.StartsAhead(nowMs) ? nowMs : Next([schedule], schedule.SkippedUntilMs is null ? 0 : nowMs - misfireMs));

    /// <summary>The occurrences of a schedule that are too late to fire, as one occurrence to skip. Null if there are none.</summary>
    internal static Occurrence? Expired(GroupSchedule schedule, long nowMs, long misfireMs)
    {
        if (schedule.SkippedUntilMs is not null)
            return null;
        if (Between(schedule, schedule.AfterMs, nowMs - misfireMs).Take(MaxCounted).ToArray() is not [var first, ..] runs)
            return null;
        var count = runs.Length switch { 1 => "1 run", MaxCounted => $"{MaxCounted} or more runs", var some => $"{some} runs" };
        var since = DateTimeOffset.FromUnixTimeMilliseconds(first.AtMs).ToString("u", CultureInfo.InvariantCulture);
        return new Occurrence(schedule, nowMs - misfireMs) { SkipNote = $"skipped {count} missed since {since}" };
    }

    private static IEnumerable<Occurrence> Between(GroupSchedule schedule, long afterMs, long untilMs)
    {
        for (var next = Next([schedule], afterMs); next <= untilMs; next = Next([schedule], next.Value))
            yield return new Occurrence(schedule, next.Value);
    }

    private static long? CronAfter(string cron, long afterMs) => Alternatives(cron).Min(each =>
        CronExpression.TryParse(each, out var expression)
        && expression.GetNextOccurrence(DateTimeOffset.FromUnixTimeMilliseconds(afterMs).UtcDateTime) is { } next
            ? (long?)new DateTimeOffset(next, TimeSpan.Zero).ToUnixTimeMilliseconds()
            : null);

    /// <summary>
    /// Splits an expression that restricts both the day of the month and the day of the week. POSIX cron fires if either matches, but
    /// Cronos requires both. As in crontab(5), a field that starts with <c>*</c> counts as unrestricted.
    /// </summary>
    private static string[] Alternatives(string cron) =>
        cron.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is [var minute, var hour, [not ('*' or '?'), ..] day, var month, [not ('*' or '?'), ..] weekday]
            ? [$"{minute} {hour} {day} {month} *", $"{minute} {hour} * {month} {weekday}"]
            : [cron];
}
