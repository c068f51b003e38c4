using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Crdts.Types;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class CounterStepsTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(0, -7)]
    [InlineData(1, 0)]
    [InlineData(3, 5)]
    [InlineData(-3, -5)]
    public void A_restore_reaches_the_value_wherever_it_was_interrupted(int multiple, int rest)
    {
        var value = ((Int128)long.MaxValue * multiple) + rest;
        var steps = CounterSteps.To(StateJson.Number(value), shown: null);
        Assert.Equal(value, Sum(steps));

        for (var done = 1; done <= steps.Count; done++)
        {
            var shown = Sum(steps.Take(done));
            Assert.Equal(value, shown + Sum(CounterSteps.To(StateJson.Number(value), StateJson.Number(shown))));
        }
    }

    [Fact]
    public void A_counter_that_a_client_has_changed_is_kept() => Assert.Empty(CounterSteps.To(StateJson.Number(10), StateJson.Number(3)));

    [Fact]
    public void An_absurd_value_is_rejected() =>
        Assert.Throws<FormatException>(() => CounterSteps.To(StateJson.Number(Int128.MaxValue), shown: null));

    private static Int128 Sum(IEnumerable<long> steps) => steps.Aggregate(Int128.Zero, (sum, step) => sum + step);
}
