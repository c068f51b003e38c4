using ActorDist.Bench.Registers.Loads;
using Xunit;

namespace ActorDist.Lab.Tests.RegisterBench;

public sealed class TrendRuleTests
{
    [Fact]
    public void Rounds_that_keep_slowing_down_are_falling() => Assert.Equal(Trend.Falling, TrendRule.Of([4685, 3893, 3642, 3417, 3400]));

    [Fact]
    public void Seven_rounds_show_a_trend_through_noise() => Assert.Equal(Trend.Rising, TrendRule.Of([100, 120, 115, 130, 150, 145, 160]));

    [Fact]
    public void Large_differences_without_an_order_are_no_trend() => Assert.Equal(Trend.None, TrendRule.Of([100, 145, 90, 140, 150]));

    [Fact]
    public void One_disturbed_round_is_no_trend() => Assert.Equal(Trend.None, TrendRule.Of([100, 102, 99, 101, 30]));

    [Fact]
    public void A_drift_of_a_few_percent_is_no_trend() => Assert.Equal(Trend.None, TrendRule.Of([100, 101, 102, 103, 104]));

    [Fact]
    public void Four_rounds_are_too_few_to_tell() => Assert.Null(TrendRule.Of([400, 300, 200, 100]));
}
