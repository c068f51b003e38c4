using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Xunit;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>The bucket's n is 2, and the key was written with an n of 3.</summary>
public sealed class ExtraCopyTests
{
    private readonly QuorumCluster _cluster = new(members: 4, new BucketOptions { N = 2 });
    private readonly int[] _order;

    public ExtraCopyTests()
    {
        _order = _cluster.Order(QuorumCluster.Key);
        Assert.Equal(OutcomeKind.Done, _cluster.Put(1, "a", with: request => request with { N = 3, W = QuorumSize.All }).Kind);
    }

    [Fact]
    public void A_restart_keeps_the_third_copy()
    {
        _cluster.Restart(_order[2]);

        Assert.Equal(_order[..3], Holders());
    }

    [Fact]
    public void An_upgrade_from_a_release_that_stored_no_layout_keeps_the_third_copy()
    {
        var store = _cluster[_order[2]].Store;
        store.SaveMeta(store.Meta with { Layout = null });
        store.Commit();

        _cluster.Restart(_order[2]);

        Assert.Equal(_order[..3], Holders());
    }

    [Fact]
    public void Removing_another_replica_keeps_the_third_copy()
    {
        _cluster.Install(_order[..3]);

        Assert.Equal(_order[..3], Holders());
    }

    [Fact]
    public void A_removed_replica_gives_up_its_copy()
    {
        _cluster.Install(_order[0], _order[1], _order[3]);

        Assert.Equal(_order[..2], Holders());
    }

    [Fact]
    public void Lowering_the_n_of_the_bucket_frees_the_copy_of_a_former_primary()
    {
        var second = _cluster[_order[1]];
        second.Options = second.Options with { Buckets = new BucketSet(new BucketOptions { N = 1 }) };

        _cluster.Restart(second.Number);

        Assert.DoesNotContain(second.Number, Holders());
    }

    private int[] Holders()
    {
        _cluster.Pass(10_000);
        return Array.FindAll(_order, node => _cluster.Held(node) is ["a"]);
    }
}
