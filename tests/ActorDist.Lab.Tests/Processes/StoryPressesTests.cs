using ActorDist.Lab.LocalDashboard;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class StoryPressesTests
{
    private readonly StoryPresses _presses = new();

    [Fact]
    public void A_press_is_rejected_while_another_runs()
    {
        _presses.Begin("remove", seen: 0);

        Assert.Throws<ClusterException>(() => _presses.Begin("retry", seen: 1));

        Assert.Equal(new StoryPress(1, "remove"), _presses.Latest);
    }

    [Fact]
    public void A_press_is_rejected_if_its_tab_has_missed_the_one_before()
    {
        _presses.Begin("remove", seen: 0);
        _presses.End(DateTimeOffset.UnixEpoch, error: null);

        Assert.Throws<ClusterException>(() => _presses.Begin("remove", seen: 0));
        _presses.Begin("kill", seen: 1);

        Assert.Equal(new StoryPress(2, "kill"), _presses.Latest);
    }
}
