using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Recovery;
using Xunit;

namespace ActorDist.Core.Tests.Crdts.Returning;

public sealed class ObjectReturnTests
{
    private static readonly ReplicaId[] Disks = [.. Enumerable.Range(1, 3).Select(i => new ReplicaId(0, (ulong)i))];
    private static readonly Configuration Replicas = Configuration.Stable(1, Disks.Select(disk => new Member(disk, $"n{disk.Low}")));

    [Theory]
    [InlineData(0, false)]
    [InlineData(99, false)]
    [InlineData(100, true)]
    public void A_node_is_outdated_if_it_was_away_for_as_long_as_pruning_markers_are_kept(long without, bool isBehind)
    {
        var returning = new ObjectReturn(used: 1000, marksLast: 100);
        returning.Hear(Disks[1], 900);
        returning.Hear(Disks[2], 1000 + without);
        Assert.Equal(isBehind, returning.IsBehind);
        Assert.Equal(1000 + without, returning.Used);
    }

    [Fact]
    public void A_returning_node_needs_a_majority_to_know_whether_it_is_outdated()
    {
        var returning = new ObjectReturn(used: 1000, marksLast: 100);
        Assert.False(returning.HasHeardEnough(Disks[0], Replicas));
        returning.Hear(new ReplicaId(9, 9), 5000);
        Assert.False(returning.HasHeardEnough(Disks[0], Replicas));
        returning.Hear(Disks[2], 5000);
        Assert.True(returning.HasHeardEnough(Disks[0], Replicas));
    }
}
