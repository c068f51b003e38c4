using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using Xunit;

namespace ActorDist.Lab.Tests.RegisterBench;

public sealed class ComparisonRowSpec
{
    private static readonly BenchWorkload Puts = new("put", OperationKind.Put, 64);

    [Fact]
    public void It_takes_the_median_of_each_measurement_separately()
    {
        var median = Measurement.MedianOf([Measured(300, 9, 30, 80), Measured(100, 7, 50, 90), Measured(200, 8, 40, 70)]);

        Assert.Equal(Measured(200, 8, 40, 80), median);
    }

    [Fact]
    public void The_median_of_an_even_count_is_the_mean_of_the_middle_two() =>
        Assert.Equal(250, Measurement.MedianOf([Measured(100), Measured(900), Measured(300), Measured(200)]).OpsPerSecond);

    [Fact]
    public void Should_not_let_a_median_hide_errors()
    {
        var median = Measurement.MedianOf(
            [Measured(100), Measured(100) with { Failed = 2, Unknown = 1, FirstError = "no quorum" }, Measured(100) with { Unknown = 4 }]);

        Assert.False(median.IsClean);
        Assert.Equal((2, 5, "no quorum"), (median.Failed, median.Unknown, median.FirstError));
        Assert.False(ComparisonRow.Of(Puts, [Measured(100)], [median]).IsClean);
        Assert.True(ComparisonRow.Of(Puts, [Measured(100)], []).IsClean);
    }

    [Fact]
    public void The_ratio_compares_the_medians()
    {
        var row = ComparisonRow.Of(Puts, [Measured(100), Measured(300), Measured(200)], [Measured(50)]);

        Assert.Equal(4, row.Ratio);
    }

    [Fact]
    public void There_is_no_ratio_if_one_system_did_not_run_or_completed_nothing()
    {
        Assert.Null(ComparisonRow.Of(Puts, [Measured(100)], []).Ratio);
        Assert.Null(ComparisonRow.Of(Puts, [], [Measured(100)]).Ratio);
        Assert.Null(ComparisonRow.Of(Puts, [Measured(100)], [Measured(0)]).Ratio);
    }

    [Theory]
    [InlineData(80, true)]
    [InlineData(95, false)]
    [InlineData(150, false)]
    public void Should_call_a_version_slower_than_another_one_only_beyond_the_noise(double ops, bool isSlower)
    {
        var row = ComparisonRow.Of(Puts, [Measured(ops)], [], [Measured(100)]);

        Assert.Equal((ops / 100, isSlower), (row.Ratio, row.IsSlower));
        Assert.False(ComparisonRow.Of(Puts, [Measured(ops)], [Measured(100)]).IsSlower);
    }

    private static Measurement Measured(double ops, double p50 = 1, double p99 = 2, double cpu = 3) => new(ops, p50, p99, cpu, 1, 0, 0, null);
}
