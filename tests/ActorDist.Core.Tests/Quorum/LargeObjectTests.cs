using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using Xunit;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>A batch fits only two of these objects. A scan must still read each object only a few times, and hold few at once.</summary>
public sealed class LargeObjectTests
{
    private const int Objects = 100;
    private static readonly string Large = new('x', 60_000);
    private static readonly QuorumKey[] Keys = [.. Enumerable.Range(0, Objects).Select(i => new QuorumKey($"test/{i}"))];

    [Fact]
    public void AHandOff_ReadsEachHintOnce()
    {
        var cluster = Cluster(members: 4);
        WriteWithout(cluster, 3, Keys, Large);
        var (hints, before) = (cluster.Nodes.Sum(node => node.Store.Hints.Values.Sum()), Paged(cluster));

        cluster.Believe(isReachable: true, 3);
        cluster.RunUntil(() => cluster.Nodes.TrueForAll(node => node.Store.Hints.Count == 0));

        Assert.InRange(hints, Objects / 2, Objects);
        Assert.Equal((hints, hints), (cluster[3].Store.Own.LongCount(), Paged(cluster) - before));
    }

    [Theory]
    [InlineData(3, 1, 0)]
    [InlineData(1, 3, 0)]
    [InlineData(3, 1, 50_000)]
    [InlineData(1, 3, 50_000)]
    public void One_exchange_copies_all_objects_and_reads_each_only_a_few_times(int asks, int answers, int bytesBefore)
    {
        var cluster = Cluster(members: 3);
        foreach (var key in Keys.Where(_ => bytesBefore > 0))
            cluster.Put(1, Large[..bytesBefore], key: key);
        WriteWithout(cluster, 3, Keys, Large);
        var before = Paged(cluster);

        cluster.Exchange(asks, answers);

        Assert.All(Keys, key => Assert.Contains(Large, cluster.Held(3, key), StringComparer.Ordinal));
        Assert.InRange(Paged(cluster) - before, Objects, 5 * Objects);
    }

    [Fact]
    public void OneExchange_BringsEachSideWhatItLacks_AndNothingTwice()
    {
        var cluster = Cluster(members: 3);
        WriteWithout(cluster, 3, Keys[..50], Large);
        cluster.Believe(isReachable: true, 3);
        WriteWithout(cluster, 2, Keys[50..], "small");
        cluster.Sent.Clear();

        cluster.Exchange(3, 2);

        Assert.Equal((Objects, Objects), (cluster[2].Store.Own.Count(), cluster[3].Store.Own.Count()));
        Assert.Equal(50, cluster.Sent.Select(sent => sent.Message).OfType<QuorumProtocol.Absorb>().Sum(absorb => absorb.Objects.Count));
    }

    [Fact]
    public void A_handover_repeats_an_exchange_that_skipped_a_rejected_object()
    {
        var cluster = Cluster(members: 3);
        WriteWithout(cluster, 3, Keys, Large);
        HashSet<ReplicaId> spoilt = [];
        var ofAnotherMode = new LatestObject(default, default, Content.Tombstone);
        cluster.Change = sent => sent.Message is QuorumProtocol.KeysDiffer { Objects: [var first, ..] } differ && spoilt.Add(sent.From)
            ? sent with { Message = differ with { Objects = [first with { Object = ofAnotherMode }, .. differ.Objects.Skip(1)] } }
            : sent;

        cluster.HandOver();

        Assert.Equal(Objects, cluster[3].Store.Own.Count());
    }

    [Fact]
    public void Hash_trees_are_built_one_mebibyte_at_a_time()
    {
        var cluster = Cluster(members: 3);
        foreach (var key in Keys)
            cluster.Put(1, Large, key: key);

        cluster.Restart(1);
        cluster.BuildTrees();

        Assert.Equal((Objects, 18), (cluster[1].Store.Pages.Sum(), cluster[1].Store.Pages.Max()));
    }

    private static QuorumCluster Cluster(int members)
    {
        var cluster = new QuorumCluster(members, QuorumCluster.SloppyBucket, options => options with { TreeBits = 2 });
        cluster.BuildTrees();
        return cluster;
    }

    private static long Paged(QuorumCluster cluster) => cluster.Nodes.Sum(node => node.Store.Pages.Sum());

    private static void WriteWithout(QuorumCluster cluster, int away, QuorumKey[] keys, string value)
    {
        cluster.Believe(isReachable: false, away);
        foreach (var key in keys)
            cluster.Put(1, value, key: key);
    }
}
