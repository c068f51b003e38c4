using ActorDist.Autoscale.Requests;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

public sealed class ResendBudgetTests
{
    [Fact]
    public void It_allows_100_resends_per_second_and_saves_none_up()
    {
        var time = new ManualTime();
        var budget = new ResendBudget(time);

        Assert.Equal([100, 0, 100, 100], ((int[])[0, 999, 1, 60_000]).Select(ms =>
        {
            time.Advance(TimeSpan.FromMilliseconds(ms));
            return Enumerable.Range(0, 1000).Count(_ => budget.TryTake());
        }).ToList());
    }
}
