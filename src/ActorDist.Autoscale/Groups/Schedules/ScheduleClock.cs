using System.Globalization;
using Cronos;

namespace ActorDist.Autoscale.Convergence.Schedules;

/// <summary>
/// Says which occurrences of a group's schedules are due and when the next one is. What has fired is in the group's register, so an
/// occurrence fires once whoever owns the group; one that nobody fired for longer than the misfire window is skipped.
/// </summary>
public static class ScheduleClock
{
    /// <summary><see cref="Due"/> returns this many occurrences per schedule. Later ones follow once these have fired.</summary>
    public const int MaxMissed = 100;

    private const int MaxCounted = 10_000;

    /// <summary>Whether a text is a cron expression of five fields; names of times such as @daily are none.</summary>
    public static bool IsCron(string text) => !text.StartsWith('@') && CronExpression.TryParse(text, out _);

    /// <summary>The occurrences that are due, in the order of their times.</summary>
    /// <param name="schedules">The schedules.</param>
    /// <param name="nowMs">The time, Unix time in milliseconds.</param>
    /// <param name="misfireMs">How late an occurrence may fire.</param>
    public static IReadOnlyList<Occurrence> Due(IEnumerable<GroupSchedule> schedules, long nowMs, long misfireMs) =>
    [
        .. schedules.SelectMany(schedule => Between(schedule, Math.Max(schedule.AfterMs, nowMs - misfireMs), nowMs).Take(MaxMissed))
            .OrderBy(occurrence => occurrence.AtMs).ThenBy(occurrence => occurrence.Schedule.PolicyId),
    ];

    /// <summary>When the next occurrence is due; null where there is none.</summary>
    /// <param name="schedules">The schedules.</param>
    /// <param name="nowMs">The time, Unix time in milliseconds.</param>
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
    /// Where both the day of the month and the day of the week are restricted, either will do (crontab(5), POSIX crontab); Cronos wants both to
    /// match. A field that begins with a star restricts nothing in this sense.
    /// </summary>
    private static string[] Alternatives(string cron) =>
        cron.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is [var minute, var hour, [not ('*' or '?'), ..] day, var month, [not ('*' or '?'), ..] weekday]
            ? [$"{minute} {hour} {day} {month} *", $"{minute} {hour} * {month} {weekday}"]
            : [cron];
}
