using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Membership;

/// <summary>The rule runs on n1, one of three replicas.</summary>
public sealed class DiskStallRuleTests
{
    private static readonly Configuration Three = Configuration.Stable(1, Enumerable.Range(1, 3).Select(Member));

    private readonly DiskStallRule _rule = new(Id(1));
    private long _now;

    [Fact]
    public void A_node_leaves_after_ten_seconds_behind_the_others()
    {
        Assert.False(LeavesWithin(seconds: 10, write: 1, workingPeers: [2, 3]));
        Assert.True(LeavesWithin(seconds: 2, write: 1, workingPeers: [2, 3]));
    }

    [Theory]
    [InlineData]
    [InlineData(2)]
    [InlineData(1, 2)]
    [InlineData(2, 4)]
    public void A_node_stays_if_the_other_working_replicas_are_no_majority(params int[] workingPeers) =>
        Assert.False(LeavesWithin(seconds: 600, write: 1, workingPeers));

    [Fact]
    public void If_all_disks_stall_the_last_node_to_recover_keeps_running()
    {
        Assert.False(LeavesWithin(seconds: 600, write: 1, workingPeers: []));
        Assert.False(LeavesWithin(seconds: 9, write: 1, workingPeers: [2, 3]));
    }

    [Fact]
    public void A_pause_of_the_process_does_not_count_as_a_stall()
    {
        Assert.False(LeavesWithin(seconds: 5, write: 1, workingPeers: [2, 3]));
        _now += 3_600_000;
        Assert.False(LeavesWithin(seconds: 5, write: 1, workingPeers: [2, 3]));
    }

    [Fact]
    public void A_slow_disk_that_finishes_its_writes_stays() =>
        Assert.All(Enumerable.Range(1, 20), write => Assert.False(LeavesWithin(seconds: 8, write, workingPeers: [2, 3])));

    private bool LeavesWithin(int seconds, long write, int[] workingPeers)
    {
        for (var end = _now + (seconds * 1000); _now < end; _now += 500)
        {
            if (_rule.MustLeave(write, Three, _now))
                return true;
            foreach (var peer in workingPeers.Where(_ => _rule.IsStalled))
                _rule.PeerSynced(Id(peer), _now);
        }

        return false;
    }
}
