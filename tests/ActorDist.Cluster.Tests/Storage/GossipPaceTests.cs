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
    public void TheMoreKeepsChanging_TheFewerRounds(int states, int rounds) => Assert.Equal(rounds, Enumerable.Range(0, 40).Count(_ => TickAfterChangesOf(states)));

    [Fact]
    public void SoonAfterTheChangesEnd_NoRoundIsLeftOut() => Assert.Equal([false, false, false, true, true], ((int[])[64, 0, 0, 0, 0]).Select(TickAfterChangesOf).ToArray());

    private bool TickAfterChangesOf(int states)
    {
        for (var change = 0; change < 3 * states; change++)
            _pace.Changed($"crdt/{change % states}", GossipPace.BytesPerTick);
        return _pace.Tick();
    }
}
