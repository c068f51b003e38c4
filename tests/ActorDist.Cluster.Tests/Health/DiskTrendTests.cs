using ActorDist.Cluster.Health;
using Xunit;

namespace ActorDist.Cluster.Tests.Health;

public sealed class DiskTrendTests
{
    private const long Free = 100_000;

    [Fact]
    public void Steady_growth_gives_the_time_until_the_space_is_used() =>
        Assert.Equal(10, After(25, minute => Free - (100 * minute)).HoursFor(60_000)!.Value, tolerance: 0.5);

    [Fact]
    public void Compactions_do_not_hide_growth()
    {
        var trend = After(60, minute => Free - (100 * minute) - (minute % 4 == 3 ? 20_000 : 0) + (minute > 30 ? 5_000 : 0));

        Assert.Equal(10, trend.HoursFor(60_000)!.Value, tolerance: 2.5);
    }

    [Fact]
    public void One_large_file_is_no_trend()
    {
        for (var minutes = 0; minutes < 90; minutes++)
            Assert.Null(After(minutes, minute => minute < 12 ? Free : Free / 2).HoursFor(1000));
    }

    [Fact]
    public void Growth_that_has_ended_is_forgotten() =>
        Assert.Null(After(160, minute => Free - (100 * Math.Min(minute, 120))).HoursFor(1000));

    [Theory]
    [InlineData(null, false)]
    [InlineData(12.5, false)]
    [InlineData(11.5, true)]
    public void The_doctor_warns_twelve_hours_ahead(double? hours, bool warns) =>
        Assert.Equal(warns, NodeChecks.Forecast(hours) is { Status: HealthStatus.Warning });

    private static DiskTrend After(int minutes, Func<int, long> freeAt)
    {
        var trend = new DiskTrend();
        for (var minute = 0; minute <= minutes; minute++)
            trend.Add(TimeSpan.FromMinutes(minute), freeAt(minute));
        return trend;
    }
}
