using ActorDist.Autoscale.Groups.Schedules;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

/// <summary>When schedules are due. A run that has not fired stays due until its misfire window has passed.</summary>
public sealed class ScheduleClockTests
{
    private const long Minute = 60_000;
    private const long Window = 10 * Minute;

    // 2026-11-23 10:00:30 UTC, between two minutes.
    private static readonly long Now = new DateTimeOffset(2026, 11, 23, 10, 0, 30, TimeSpan.Zero).ToUnixTimeMilliseconds();
    private static readonly long TenOClock = Now - 30_000;

    [Fact]
    public void Should_fire_a_cron_schedule_at_every_occurrence_since_the_last_one()
    {
        var due = ScheduleClock.Due([Cron("* * * * *", after: TenOClock - (3 * Minute))], Now, Window);

        Assert.Equal([TenOClock - (2 * Minute), TenOClock - Minute, TenOClock], due.Select(occurrence => occurrence.AtMs));
        Assert.Empty(ScheduleClock.Due([Cron("* * * * *", after: TenOClock)], Now, Window));
        Assert.Equal(TenOClock + Minute, ScheduleClock.Next([Cron("* * * * *", after: TenOClock)], Now));
    }

    [Fact]
    public void Runs_older_than_the_misfire_window_are_not_due()
    {
        var due = ScheduleClock.Due([Cron("* * * * *", after: 0), At(Now - Window - 1), At(Now - Window + 1)], Now, Window);

        Assert.All(due, occurrence => Assert.InRange(occurrence.AtMs, Now - Window, Now));
        Assert.Equal(11, due.Count);
    }

    [Fact]
    public void Should_return_the_oldest_missed_occurrences_first_so_that_none_is_dropped()
    {
        var due = ScheduleClock.Due([Cron("* * * * *", after: 0)], Now, 1000 * Minute);

        Assert.Equal(ScheduleClock.MaxMissed, due.Count);
        Assert.Equal(TenOClock - (999 * Minute), due[0].AtMs);
    }

    [Fact]
    public void Should_describe_the_runs_that_are_older_than_the_misfire_window()
    {
        Assert.Equal("skipped 50 runs missed since 2026-11-23 09:01:00Z", Note(Cron("* * * * *", TenOClock - (60 * Minute))));
        Assert.Equal("skipped 10000 or more runs missed since 1970-01-01 00:01:00Z", Note(Cron("* * * * *", 0)));
        Assert.Equal("skipped 1 run missed since 2026-11-23 09:50:30Z", Note(At(Now - Window)));
        Assert.Null(Note(At(Now - Window + 1)));

        static string? Note(GroupSchedule schedule) => ScheduleClock.Expired(schedule, Now, Window)?.SkipNote;
    }

    [Fact]
    public void A_one_time_schedule_fires_once()
    {
        Assert.Equal(Now, Assert.Single(ScheduleClock.Due([At(Now)], Now, Window)).AtMs);
        Assert.Empty(ScheduleClock.Due([At(Now) with { AfterMs = Now }], Now, Window));
        Assert.Empty(ScheduleClock.Due([At(Now + 1)], Now, Window));
        Assert.Equal(Now + 1, ScheduleClock.Next([At(Now + 1), Cron("0 3 * * *", 0)], Now));
        Assert.Null(ScheduleClock.Next([At(Now)], Now));
    }

    [Theory]
    [InlineData("0 12 23 * 5", "2026-11-23 2026-11-27 2026-12-04")] // the 23rd, a Monday, and every Friday
    [InlineData("0 12 1,15 * MON", "2026-11-23 2026-11-30 2026-12-01")]
    [InlineData("0  12\t13 * FRI", "2026-11-27 2026-12-04 2026-12-11")]
    [InlineData("0 12 * * 5", "2026-11-27 2026-12-04 2026-12-11")]
    [InlineData("0 12 24 * *", "2026-11-24 2026-12-24 2027-01-24")]
    [InlineData("0 12 */2 * 1", "2026-11-23 2026-12-07 2026-12-21")] // a star restricts nothing, so both must match
    public void Cron_matches_either_the_day_of_month_or_the_weekday_if_both_are_restricted(string cron, string days)
    {
        var seen = new List<string>();
        for (var (i, at) = (0, Now); i < 3; i++)
        {
            at = ScheduleClock.Next([Cron(cron, at)], at)!.Value;
            seen.Add($"{DateTimeOffset.FromUnixTimeMilliseconds(at):yyyy-MM-dd}");
        }

        Assert.Equal(days, string.Join(' ', seen));
    }

    private static GroupSchedule Cron(string cron, long after) => new(Guid.Empty, 1, null, cron, after);

    private static GroupSchedule At(long at) => new(Guid.Empty, 1, at, null, 0);
}
