using ActorDist.Cluster.Engines;
using Xunit;

namespace ActorDist.Cluster.Tests.Engines;

public sealed class SyncSharingTests
{
    [Theory]
    [InlineData(2, 2, 0)]
    [InlineData(20, 2, 3)]
    [InlineData(20, 64, 0)]
    public void A_sync_is_delayed_only_under_load_and_only_for_a_few_turns(int usual, int waiting, int turns)
    {
        var sharing = new SyncSharing();
        sharing.Syncs(100_000);
        for (var i = 0; i < 20; i++)
        {
            sharing.MayWait(usual);
            sharing.Syncs(usual);
        }

        Assert.Equal(turns, Enumerable.Range(0, 100).Count(_ => sharing.MayWait(waiting)));
    }
}
