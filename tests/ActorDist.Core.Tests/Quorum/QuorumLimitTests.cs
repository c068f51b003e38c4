using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using Xunit;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>At each limit nothing stored is lost, the error names the limit, and the store can be emptied again.</summary>
public sealed class QuorumLimitTests
{
    [Fact]
    public void AFullHintStore_RejectsMore_AndDrains()
    {
        var cluster = new QuorumCluster(
            2, QuorumCluster.SloppyBucket with { N = 1 }, options => options with { MaxHints = 4, BatchObjects = 2 });
        var keys = Enumerable.Range(0, 100).Select(i => new QuorumKey($"test/{i}")).Where(key => cluster.Order(key)[0] == 2).ToArray();
        cluster.Believe(isReachable: false, 2);
        Assert.All(keys[..4], key => Assert.Equal(OutcomeKind.Done, cluster.Put(1, "x", key: key).Kind));

        AssertRejected(cluster.Put(1, "x", key: keys[4]), "the limit is 4");

        cluster.Believe(isReachable: true, 2);
        cluster.RunUntil(() => cluster[1].Store.Hints.Count == 0);
        Assert.Equal(4, cluster[2].Store.Own.Count());
        cluster.Believe(isReachable: false, 2);
        Assert.Equal(OutcomeKind.Done, cluster.Put(1, "x", key: keys[4]).Kind);
    }

    [Theory]
    [InlineData(32, 1024 * 1024, "the limit is 33554432")]
    [InlineData(4096, 0, "the limit is 4096")]
    public void NoSetting_AllowsAnObjectThatCannotBeReplicated(int siblings, int bytes, string error)
    {
        var bucket = new BucketOptions { ObjectLimit = int.MaxValue, SiblingLimit = int.MaxValue };
        var value = new Content(new byte[bytes], IsDeleted: false);

        Assert.Null(Refusal(siblings));
        Assert.Contains(error, Refusal(siblings + 1), StringComparison.Ordinal);

        string? Refusal(int count)
        {
            var entry = new DottedEntry<Content>(new Origin(QuorumCluster.Id(1), 1), (ulong)count, [.. Enumerable.Repeat(value, count)]);
            return ObjectLimits.Refusal(QuorumCluster.Key, null, new DottedObject(DottedVersionVectorSet<Content>.Of([entry], [])), bucket);
        }
    }

    [Fact]
    public void Hints_Drain_IfAnswersTakeLongerThanTheResendInterval()
    {
        var cluster = new QuorumCluster(2, new BucketOptions { Sloppy = true, N = 1 });
        var order = cluster.Order(QuorumCluster.Key);
        cluster.Believe(isReachable: false, order[0]);
        cluster.Put(order[1], "x");
        cluster.Drop = sent => sent.Message is QuorumProtocol.HandedOff;
        cluster.Believe(isReachable: true, order[0]);
        cluster.Pass(3500);

        cluster.Drop = _ => false;
        cluster.Deliver(cluster.Sent.First(sent => sent.Message is QuorumProtocol.HandedOff));

        Assert.Empty(cluster[order[1]].Store.Hints);
    }

    [Theory]
    [InlineData((1 << 20) - 1, 1000)]
    [InlineData(1 << 20, 2000)]
    [InlineData(3 << 20, 4000)]
    public void AHint_IsResentOneIntervalLaterPerMebibyte(int bytes, long interval)
    {
        var cluster = new QuorumCluster(2, new BucketOptions { Sloppy = true, N = 1, ValueLimit = bytes, ObjectLimit = bytes });
        var order = cluster.Order(QuorumCluster.Key);
        cluster.Believe(isReachable: false, order[0]);
        Assert.Equal(OutcomeKind.Done, cluster.Put(order[1], new string('x', bytes)).Kind);
        cluster.Drop = sent => sent.Message is QuorumProtocol.HandOff;
        cluster.Believe(isReachable: true, order[0]);

        var (first, second, third) = (TimeOfAttempt(1), TimeOfAttempt(2), TimeOfAttempt(3));

        Assert.Equal((interval, interval), (second - first, third - second));
        cluster.Drop = _ => false;
        cluster.RunUntil(() => cluster[order[1]].Store.Hints.Count == 0);
        Assert.Equal(bytes, Assert.Single(cluster.Held(order[0])).Length);

        long TimeOfAttempt(int attempt)
        {
            cluster.RunUntil(() => cluster.Sent.Count(cluster.Drop) == attempt);
            return cluster.Now;
        }
    }

    [Theory]
    [InlineData(2, 100, "the limit is 2")]
    [InlineData(100, 4, "the limit is 4")]
    public void AMergePastTheLimits_KeepsEverySibling_AndCanBeResolved(int siblings, int bytes, string reason)
    {
        var bucket = new BucketOptions { SiblingLimit = siblings, ObjectLimit = bytes, ValueLimit = 2, W = QuorumSize.One };
        var cluster = new QuorumCluster(2, bucket) { Drop = _ => true };
        for (var i = 0; i < 4; i++)
            cluster.Put(1 + i % 2, $"v{i}");
        cluster.Drop = _ => false;
        cluster.Exchange(1, 2);

        Assert.Equal(["v0", "v1", "v2", "v3"], cluster.Held(2).Order(StringComparer.Ordinal), StringComparer.Ordinal);
        AssertRejected(cluster.Put(1, "v4"), reason);
        cluster.Put(1, "ok", cluster.Get(1).Context);
        Assert.Equal(["ok"], cluster.Held(2));
    }

    [Fact]
    public void AFullRequestTable_EmptiesWithoutAnyAnswer()
    {
        var cluster = new QuorumCluster(customize: options => options with { MaxRequests = 1 }) { Drop = _ => true };
        var waiting = cluster.Begin(1, new QuorumRequest(QuorumCluster.Key, QuorumOperation.Put, Tag: null) { Timeout = 1000 });
        AssertRejected(cluster.Put(1, "x"), "the limit is 1");

        cluster.RunUntil(() => cluster[1].Replica.Statistics.Requests == 0);

        Assert.Equal(OutcomeKind.Unknown, waiting()?.Kind);
        cluster.Drop = _ => false;
        Assert.Equal(OutcomeKind.Done, cluster.Put(1, "x").Kind);
    }

    [Fact]
    public void AWrite_WhoseClockCouldNotBeReadBack_IsRejected()
    {
        var cluster = new QuorumCluster();
        var clock = Enumerable.Range(1, VectorClockEncoding.MaxEntries)
            .Aggregate(VectorClock.Empty, (seen, epoch) => seen.Increment(new Origin(QuorumCluster.Id(2), (ulong)epoch)));
        var context = ContextToken.Issue(QuorumCluster.Name, QuorumCluster.Key, BucketMode.Siblings, new CausalContext(clock, default));

        AssertRejected(cluster.Put(1, "x", context), "4097 clock entries");
    }

    [Theory]
    [InlineData(BucketMode.Siblings)]
    [InlineData(BucketMode.PlainVectorClock)]
    public void AMerge_PastTheClockLimit_CanBeReadBack(BucketMode mode)
    {
        var merged = VersionedObject.Merge(WrittenBy(1), WrittenBy(2))!;

        var read = VersionedObjectEncoding.Decode(VersionedObjectEncoding.Encode(merged));
        var token = ContextToken.Issue(QuorumCluster.Name, QuorumCluster.Key, mode, read.Context);

        Assert.Equal((2, 4202), (read.SiblingCount, token.Read(QuorumCluster.Name, QuorumCluster.Key, mode).Clock.Count));

        VersionedObject WrittenBy(byte node)
        {
            var id = QuorumCluster.Id(node);
            var invented = VectorClock.Of([.. Enumerable.Range(2, 2100).Select(epoch => new Dot(new Origin(id, (ulong)epoch), 1))]);
            var content = new Content(new[] { node }, IsDeleted: false);
            return VersionedObject.Write(mode, null, new CausalContext(invented, default), content, new Origin(id, 1), default);
        }
    }

    [Fact]
    public void AHintThatNeverArrives_IsKept_AndDoesNotHoldUpTheOthers()
    {
        var cluster = new QuorumCluster(2, customize: options => options with { BatchObjects = 1 });
        cluster.Install(1);
        var keys = Enumerable.Range(0, 3).Select(i => new QuorumKey($"test/{i}")).Order().ToArray();
        foreach (var key in keys)
            cluster.Put(1, "x", key: key);
        cluster.Drop = sent => sent.Message is QuorumProtocol.HandOff batch && batch.Objects[0].Key == keys[0];
        cluster.Install(2);

        cluster.Step(cluster[1], cluster[1].Replica.BeginHandOver);
        cluster.Pass(120_000);

        Assert.Equal((1L, 2), (cluster[1].Store.Hints.Values.Sum(), cluster[2].Store.Own.Count()));
        Assert.NotNull(cluster[1].Replica.OwedBeforeLeave);
    }

    private static void AssertRejected(QuorumOutcome outcome, string reason)
    {
        Assert.Equal(OutcomeKind.Failed, outcome.Kind);
        Assert.Contains(reason, outcome.Reason, StringComparison.Ordinal);
    }
}
