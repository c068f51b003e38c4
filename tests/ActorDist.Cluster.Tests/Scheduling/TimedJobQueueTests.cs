using ActorDist.Cluster.Scheduling;
using Xunit;

namespace ActorDist.Cluster.Tests.Scheduling;

public sealed class TimedJobQueueTests
{
    private readonly HashSet<int> _cancelled = [];
    private readonly TimedJobQueue<int> _timetable;

    public TimedJobQueueTests() => _timetable = new TimedJobQueue<int>(Ms(10), _cancelled.Contains);

    [Theory]
    [InlineData(3, 0, 0, new[] { 10 })]
    [InlineData(3, 27, 0, new[] { 30 })]
    [InlineData(3, 28, 0, new[] { 40 })]
    [InlineData(3, 0, 250, new[] { 10, 260, 510, 760 })]
    [InlineData(3, 200, 200, new[] { 210, 500, 700, 900 })]
    [InlineData(3, 960, 1, new[] { 970, 980, 990 })]
    public void Jobs_never_run_early_and_share_wakeups(int now, int delay, int interval, int[] times)
    {
        _timetable.Add(1, Ms(now), Ms(delay), Ms(interval));
        Assert.Equal(times, Enumerable.Range(now, 1000 - now).Where(time => _timetable.TakeDue(Ms(time)).Count > 0));
    }

    [Fact]
    public void Jobs_of_one_tick_run_in_the_order_in_which_they_were_added()
    {
        foreach (var work in Enumerable.Range(0, 50))
            _timetable.Add(work, Ms(1), Ms(5), TimeSpan.Zero);
        Assert.Equal(Enumerable.Range(0, 50), _timetable.TakeDue(Ms(10)));
    }

    [Fact]
    public void After_a_pause_a_repeating_job_runs_once_and_then_waits_a_full_interval()
    {
        _timetable.Add(1, TimeSpan.Zero, Ms(100), Ms(100));
        Assert.Equal([1], _timetable.TakeDue(Ms(5090)));
        Assert.Equal(Ms(5200), _timetable.NextDue);
    }

    [Fact]
    public void CancelledWork_IsNotDone_AndDoesNotPileUp()
    {
        _timetable.Add(-1, TimeSpan.Zero, TimeSpan.FromHours(1), TimeSpan.Zero);
        foreach (var work in Enumerable.Range(0, 100_000))
        {
            _timetable.Add(work, TimeSpan.Zero, TimeSpan.FromMinutes(2), TimeSpan.Zero);
            _cancelled.Add(work);
        }

        Assert.InRange(_timetable.Count, 1, 1024);
        Assert.Equal([-1], _timetable.TakeDue(TimeSpan.FromHours(1)));
    }

    [Fact]
    public void The_maximum_delay_means_never()
    {
        _timetable.Add(1, Ms(3), TimeSpan.MaxValue, TimeSpan.Zero);
        _timetable.Add(2, Ms(3), TimeSpan.Zero, TimeSpan.MaxValue);
        Assert.Equal([2], _timetable.TakeDue(TimeSpan.FromDays(1000)));
        Assert.Equal(TimeSpan.MaxValue, _timetable.NextDue);
    }

    private static TimeSpan Ms(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
