using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Xunit;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>Node 1 took one last-write-wins put while its clock was a day ahead. The clock is correct again.</summary>
public sealed class ClockRecoveryTests
{
    private static readonly QuorumKey Other = new("test/other");

    private readonly QuorumCluster _cluster = new(bucket: new BucketOptions { Mode = BucketMode.LastWriteWins, W = QuorumSize.All });
    private readonly QuorumOutcome _put;

    public ClockRecoveryTests()
    {
        _cluster[1].Skew = 86_400_000;
        _put = _cluster.Put(1, "ahead");
        _cluster[1].Skew = 0;
    }

    [Fact]
    public void TheRejectedPut_NamesTheClock() => Assert.Contains("check the nodes' clocks", _put.Reason, StringComparison.Ordinal);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_whose_clock_was_corrected_can_write_again(bool isRestarted)
    {
        if (isRestarted)
            _cluster.Restart(1);

        Assert.Equal(OutcomeKind.Done, _cluster.Put(1, "first", key: Other).Kind);
        _cluster.Put(2, "second", key: Other);

        Assert.Equal(["second"], _cluster.Held(1, Other));
    }

    [Fact]
    public void AfterAntiEntropy_EveryNodeCanOverwriteAndDeleteTheKey()
    {
        _cluster.Exchange(1, 2);
        _cluster.Exchange(1, 3);

        foreach (var node in (int[])[3, 1, 2, 2])
        {
            Assert.Equal(OutcomeKind.Done, _cluster.Put(node, $"by {node}").Kind);
            Assert.Equal([$"by {node}"], QuorumCluster.Texts(_cluster.Get(1)));
        }

        Assert.Equal(OutcomeKind.Done, _cluster.Delete(3, _cluster.Get(1).Context).Kind);
        Assert.Empty(_cluster.Get(2).Siblings);
    }

    [Fact]
    public void TheObject_CanBeRestored_WithoutMovingAnyClock()
    {
        var value = _cluster[1].Replica.Inspect(QuorumCluster.Key)!.Object;

        _cluster.Step(_cluster[2], (now, outbox) => Assert.Null(_cluster[2].Replica.Restore(now, QuorumCluster.Key, value, outbox)));
        _cluster.Pass(100);

        Assert.Equal(["ahead"], _cluster.Held(3));
        _cluster.Put(3, "now", key: Other);
        Assert.Equal(_cluster.Now, _cluster.Get(3, Other).Siblings[0].WrittenAt?.Milliseconds);
    }
}
