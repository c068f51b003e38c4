using ActorDist.Cluster.Storage;
using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>At which ticks anti-entropy runs.</summary>
public sealed class GossipPaceTests
{
    private readonly GossipPace _pace = new();

    [Theory]
    [InlineData(0, 40)]
    [InlineData(1, 40)]
    [InlineData(4, 10)]
    [InlineData(1000, 2)]
    public void More_changing_states_cause_fewer_gossip_rounds(int states, int rounds) =>
        Assert.Equal(rounds, Enumerable.Range(0, 40).Count(_ => TickAfterChangesOf(states)));

    [Fact]
    public void Gossip_returns_to_every_tick_soon_after_the_changes_end() =>
        Assert.Equal([false, false, false, true, true], ((int[])[64, 0, 0, 0, 0]).Select(TickAfterChangesOf).ToArray());

    private bool TickAfterChangesOf(int states)
    {
        for (var change = 0; change < 3 * states; change++)
            _pace.Changed($"crdt/{change % states}", GossipPace.BytesPerTick);
        return _pace.Tick();
    }
}
