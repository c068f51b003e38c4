using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Convergence.Running;
using Xunit;

namespace ActorDist.Autoscale.Tests.Convergence;

public sealed class RoundPacerTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly ConvergenceSettings Settings = new(
        1, new ConvergerLimits(new PlanLimits(1, 1, Second), 1, Poll: Second / 2, Second, Second, 1), Second, 30 * Second, Second);

    private readonly RoundBudget _budget = new();

    [Theory]
    [InlineData(1, 1)]
    [InlineData(100, 10)]
    [InlineData(3000, 100)]
    public void Busy_groups_share_ten_rounds_a_second_but_each_gets_one_per_heal_interval(int groups, int roundsPerSecond)
    {
        var due = new PriorityQueue<RoundPacer, TimeSpan>(
            Enumerable.Range(0, groups).Select(_ => (new RoundPacer(Settings, _budget), TimeSpan.Zero)));
        var rounds = 0;
        for (var version = 1; version < 100_000 && due.TryDequeue(out var pacer, out var now) && now < 120 * Second; version++)
        {
            rounds += now >= 60 * Second ? 1 : 0;
            due.Enqueue(pacer, now + pacer.Delay(version, now));
        }

        Assert.Equal(60 * roundsPerSecond, rounds);
    }

    [Fact]
    public void A_group_is_not_delayed_once_it_stops_changing_or_if_it_changes_rarely()
    {
        var pacer = new RoundPacer(Settings, _budget);
        Assert.Equal([0, 0, 0, 1], Enumerable.Range(1, 4).Select(version => pacer.Delay(version, TimeSpan.Zero).TotalSeconds));
        _budget.Reserve(Second, 1000 * Second, Second);

        Assert.Equal(TimeSpan.Zero, pacer.Delay(4, Second));
        Assert.All(Enumerable.Range(5, 10), version => Assert.Equal(TimeSpan.Zero, pacer.Delay(version, version * 11 * Second)));
    }
}
