using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using Xunit;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>A replica change either moves every stored object or says why it is blocked.</summary>
public sealed class TransferTests
{
    private static readonly BucketOptions Latest = new() { Mode = BucketMode.LastWriteWins };

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(200)]
    public void AReplicaWhoseClockIsBehind_TakesEveryObject(int objects)
    {
        var cluster = new QuorumCluster(2, Latest, options => options with { BatchObjects = 4, BuildPage = 4 });
        cluster.Install(1);
        cluster[1].Skew = 600_000;
        for (var i = 0; i < objects; i++)
            cluster.Put(1, "x", key: new QuorumKey($"test/{i}"));

        cluster.Place(new Placement(2, Ring(1), Ring(2)));
        cluster.HandOver();

        Assert.Equal(objects, cluster[2].Store.Own.Count());
    }

    [Fact]
    public void AWrongBucketMode_BlocksTheChange_UntilItIsCorrected()
    {
        var cluster = new QuorumCluster(2, Latest);
        cluster.Install(1);
        cluster.Put(1, "x");
        RestartWith(cluster, 2, new BucketOptions());

        cluster.Place(new Placement(2, Ring(1), Ring(2)));
        Assert.Contains("actordist.quorum.buckets.test.mode", OwedAfterAWhile(cluster, 2), StringComparison.Ordinal);

        RestartWith(cluster, 2, Latest);
        cluster.Place(new Placement(2, Ring(1), Ring(2)), 2);
        cluster.HandOver();
        Assert.Equal(["x"], cluster.Held(2));
    }

    [Theory]
    [InlineData(true, "n2 rejects test/x")]
    [InlineData(false, "delivering hints to n2")]
    public void AnUnconfirmedHint_BlocksTheChange_UntilItIsDelivered(bool isRejected, string reason)
    {
        var cluster = new QuorumCluster(2, Latest);
        cluster.Install(2);
        if (isRejected)
            RestartWith(cluster, 2, new BucketOptions());
        else
            cluster.Drop = sent => sent.Message is QuorumProtocol.HandOff;
        var value = new LatestObject(default, default, new Content("x"u8.ToArray(), IsDeleted: false));
        cluster.Step(cluster[1], (now, outbox) => cluster[1].Replica.Restore(now, QuorumCluster.Key, value, outbox));

        Assert.Contains(reason, OwedAfterAWhile(cluster, 1), StringComparison.Ordinal);

        cluster.Drop = _ => false;
        RestartWith(cluster, 2, Latest);
        cluster.RunUntil(() => cluster[1].Replica.OwedBeforeLeave is null);
        Assert.Equal(["x"], cluster.Held(2));
    }

    [Fact]
    public void HintsCreatedAfterTheHandOverBegan_AreDeliveredBeforeItEnds()
    {
        var cluster = new QuorumCluster(2);
        cluster.Install(1);
        cluster.Put(1, "x");
        cluster.Step(cluster[1], (now, outbox) => cluster[1].Replica.Install(now, Ring(2), outbox));

        cluster.HandOver();

        Assert.Equal(["x"], cluster.Held(2));
    }

    [Fact]
    public void ObjectsStoredWithOneCopy_AreFoundAtOnce_AndGetAllCopies()
    {
        var cluster = new QuorumCluster(3, new BucketOptions { N = 1 }, options => options with { ExchangeEvery = 15_000 });
        var keys = Enumerable.Range(0, 60).Select(i => new QuorumKey($"test/{i}")).ToArray();
        foreach (var key in keys)
            cluster.Put(1, "x", key: key);

        foreach (var node in cluster.Nodes)
            RestartWith(cluster, node.Number, new BucketOptions { InitialN = 1 });

        Assert.All(keys[..30], key => Assert.Equal(["x"], QuorumCluster.Texts(cluster.Get(1, key))));
        cluster.Pass(31_000);
        Assert.All(cluster.Nodes, node => Assert.Equal(keys.Length, node.Store.Own.Count()));
        cluster[3].IsUp = false;
        Assert.Equal(OutcomeKind.Done, cluster.Get(1, new QuorumKey("test/missing")).Kind);
    }

    [Fact]
    public void ABucketWithObjectsOfTwoModes_MovesWhole()
    {
        var (cluster, later) = (new QuorumCluster(2, Latest), new QuorumKey("test/later"));
        cluster.Install(1);
        cluster.Put(1, "old");
        RestartWith(cluster, 1, new BucketOptions());
        RestartWith(cluster, 2, new BucketOptions());
        cluster.Put(1, "new", key: later);

        cluster.Place(new Placement(2, Ring(1), Ring(2)));
        cluster.HandOver();

        Assert.Equal(["new"], cluster.Held(2, later));
        cluster.Install(2);
        RestartWith(cluster, 2, Latest);
        Assert.Equal(["old"], QuorumCluster.Texts(cluster.Get(2)));
    }

    [Theory]
    [InlineData(BucketMode.LastWriteWins, BucketMode.Siblings)]
    [InlineData(BucketMode.Siblings, BucketMode.PlainVectorClock)]
    [InlineData(BucketMode.PlainVectorClock, BucketMode.LastWriteWins)]
    public void OneKeyWrittenInTwoModes_KeepsBothValuesAsSiblings(BucketMode first, BucketMode second)
    {
        var cluster = new QuorumCluster(2, new BucketOptions { Mode = first });
        RestartWith(cluster, 2, new BucketOptions { Mode = second });
        cluster.Put(1, "a");
        cluster.Put(2, "b");
        RestartWith(cluster, 1, new BucketOptions());
        RestartWith(cluster, 2, new BucketOptions());

        cluster.BuildTrees();
        cluster.Exchange(1, 2);

        var both = cluster.Get(1);
        Assert.Equal(["a", "b"], QuorumCluster.Texts(both).Order(StringComparer.Ordinal), StringComparer.Ordinal);
        cluster.Put(2, "c", both.Context);
        Assert.Equal(["c"], QuorumCluster.Texts(cluster.Get(1)));
    }

    [Fact]
    public void AHintOfTheFormerMode_IsNotOverwritten()
    {
        var cluster = new QuorumCluster(2, Latest with { N = 1, Sloppy = true });
        var order = cluster.Order(QuorumCluster.Key);
        cluster[order[0]].IsUp = false;
        cluster.Believe(isReachable: false, order[0]);
        Assert.Equal(OutcomeKind.Done, cluster.Put(order[1], "old").Kind);
        RestartWith(cluster, order[1], new BucketOptions { N = 1, Sloppy = true });
        cluster.Believe(isReachable: false, order[0]);

        Assert.Contains("buckets.test.mode", cluster.Put(order[1], "new").Reason, StringComparison.Ordinal);
    }

    private static ReplicaRing Ring(int node) => new([QuorumCluster.Member(node)]);

    private static void RestartWith(QuorumCluster cluster, int node, BucketOptions bucket)
    {
        cluster[node].Options = cluster[node].Options with { Buckets = new BucketSet(bucket) };
        cluster.Restart(node);
    }

    private static string? OwedAfterAWhile(QuorumCluster cluster, int node)
    {
        cluster.Step(cluster[node], cluster[node].Replica.BeginHandOver);
        cluster.Pass(20_000);
        return cluster[node].Replica.OwedBeforeLeave;
    }
}
