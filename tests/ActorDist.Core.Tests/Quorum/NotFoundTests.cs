using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Xunit;
using static ActorDist.Core.Tests.Quorum.QuorumCluster;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>A get may fail, but it must not report that an acknowledged key is absent.</summary>
public sealed class NotFoundTests
{
    private const int Members = 5;
    private readonly QuorumCluster _cluster = new(Members, new BucketOptions { Timeout = 2000 });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_default_get_sees_a_default_put_across_any_two_partitions(bool areNoticed)
    {
        var seen = 0;
        foreach (var (writers, readers) in Sides().SelectMany(_ => Sides(), (first, second) => (first, second)))
        {
            var cluster = new QuorumCluster(Members, new BucketOptions { Timeout = 1000 });
            Separate(cluster, writers, areNoticed);
            if (cluster.Put(writers[0], "a").Kind != OutcomeKind.Done)
                continue;

            Separate(cluster, readers, areNoticed);
            var get = cluster.Get(readers[0]);
            if (get.Kind != OutcomeKind.Done)
                continue;

            Assert.Contains("a", Texts(get), StringComparer.Ordinal);
            seen++;
        }

        Assert.True(seen > 100, $"only {seen} gets were answered");
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [InlineData(2, false)]
    public void A_sloppy_get_that_reaches_only_empty_fallbacks_fails(int r, bool notFoundOk)
    {
        var fallbacks = _cluster.Order(Key)[3..];
        Assert.Equal(OutcomeKind.Done, _cluster.Put(1, "a").Kind);
        Separate(_cluster, fallbacks, isNoticed: true);

        var get = _cluster.Get(
            fallbacks[0], with: request => request with { Sloppy = true, R = QuorumSize.Of(r), NotFoundOk = notFoundOk });

        Assert.Equal(OutcomeKind.Failed, get.Kind);
        Assert.EndsWith("not counting fallbacks that have no copy", get.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_sloppy_get_waits_for_the_last_primary_although_empty_fallbacks_answer_first(int r)
    {
        var order = _cluster.Order(Key);
        Assert.Equal(OutcomeKind.Done, _cluster.Put(1, "a").Kind);
        _cluster.Believe(isReachable: false, order[..2]);
        _cluster.Drop = Isolated(order[..3]);

        var get = _cluster.Begin(order[3], new QuorumRequest(Key, QuorumOperation.Get, Tag: null) { Sloppy = true, R = QuorumSize.Of(r) });
        _cluster.Pass(100);
        Assert.Null(get());

        _cluster.Drop = Isolated(order[..2]);
        _cluster.RunUntil(() => get() is not null);
        Assert.Equal(["a"], Texts(get()!));
    }

    [Fact]
    public void One_empty_primary_does_not_deny_a_key_if_not_found_replies_do_not_count()
    {
        var order = _cluster.Order(Key);
        _cluster.Drop = Isolated(order[2]);
        Assert.Equal(OutcomeKind.Done, _cluster.Put(order[0], "a").Kind);

        var get = _cluster.Get(order[2], with: request => request with { R = QuorumSize.All, NotFoundOk = false });

        Assert.Equal(OutcomeKind.Failed, get.Kind);
    }

    /// <summary>Every set of nodes that has at least two.</summary>
    private static IEnumerable<int[]> Sides() => Enumerable.Range(1, (1 << Members) - 1)
        .Select(bits => Enumerable.Range(1, Members).Where(node => (bits >> (node - 1) & 1) == 1).ToArray())
        .Where(side => side.Length > 1);

    private static void Separate(QuorumCluster cluster, int[] side, bool isNoticed)
    {
        cluster.Drop = Isolated(side);
        cluster.Believe(isReachable: true, side);
        cluster.Believe(isReachable: !isNoticed, [.. Enumerable.Range(1, Members).Except(side)]);
    }
}
