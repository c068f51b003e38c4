using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Xunit;

namespace ActorDist.Core.Tests.Quorum;

public sealed class LastWriteWinsTests
{
    private static readonly BucketOptions Latest = new() { Mode = BucketMode.LastWriteWins };

    // Two acknowledged writes on both sides of a partition: the clock that is ahead wins although it wrote first.
    [Theory]
    [InlineData(BucketMode.LastWriteWins)]
    [InlineData(BucketMode.Siblings)]
    public void ASkewedClock_LosesAnAcknowledgedWrite_AndSiblingsKeepIt(BucketMode mode)
    {
        var cluster = new QuorumCluster(bucket: Latest with { Mode = mode, W = QuorumSize.One, R = QuorumSize.All });
        cluster[1].Skew = 250;
        cluster.Drop = QuorumCluster.Isolated(1);
        Assert.Equal(OutcomeKind.Done, cluster.Put(1, "first").Kind);
        cluster.Pass(100);
        Assert.Equal(OutcomeKind.Done, cluster.Put(2, "second").Kind);
        cluster.Drop = _ => false;
        var shown = QuorumCluster.Texts(cluster.Get(3));
        Assert.Equivalent(mode == BucketMode.Siblings ? ["first", "second"] : (string[])["first"], shown, strict: true);
    }

    [Fact]
    public void AWriteThatSawAnother_WinsOverIt_HoweverItsClockIsSkewed()
    {
        var cluster = new QuorumCluster(bucket: Latest with { W = QuorumSize.One });
        cluster[1].Skew = 250;
        cluster.Put(1, "first");
        var seen = cluster.Get(1);
        cluster.Put(2, "second", seen.Context);
        Assert.Equal(["second"], QuorumCluster.Texts(cluster.Get(3)));
        cluster.Delete(3, cluster.Get(3).Context);
        Assert.Empty(cluster.Get(1).Siblings);
    }

    [Fact]
    public void Other_replicas_reject_a_timestamp_that_is_too_far_ahead()
    {
        var cluster = new QuorumCluster(bucket: Latest);
        cluster[1].Skew = 60_000;
        var outcome = cluster.Put(1, "far ahead", with: request => request with { Sloppy = false, Timeout = 1000 });
        Assert.Equal(OutcomeKind.Unknown, outcome.Kind);
        Assert.Equal(2, outcome.Answers.Count(answer => answer.Kind == ReplicaAnswerKind.Refused));
        Assert.Empty(cluster.Held(2));
        cluster[1].Skew = 0;
        var context = cluster.Get(1, with: request => request with { R = QuorumSize.All }).Context;
        var put = cluster.Put(2, "b", context);
        Assert.Equal(OutcomeKind.Failed, put.Kind);
        Assert.Contains("check the nodes' clocks", put.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void AWriteAfterAKill_WinsOverTheOneBefore_AlthoughTheClockWentBack()
    {
        var cluster = new QuorumCluster(bucket: Latest);
        cluster[1].Skew = 400;
        cluster.Put(1, "before");
        cluster.Restart(1);
        cluster[1].Skew = 0;
        cluster.Put(1, "after");
        Assert.Equal(["after"], QuorumCluster.Texts(cluster.Get(2)));
    }

    // A dot is durable only once its object is synced. A timestamp is safe earlier, because it is below a ceiling that is on disk.
    [Theory]
    [InlineData(BucketMode.LastWriteWins, "second")]
    [InlineData(BucketMode.Siblings, "first")]
    public void Only_a_timestamped_write_is_replicated_before_the_coordinator_has_synced_it(BucketMode mode, string held)
    {
        var cluster = new QuorumCluster(bucket: Latest with { Mode = mode });
        cluster.Put(1, "first");
        cluster[1].HoldDisk = true;

        var answer = Begin(cluster, "second", QuorumSize.Quorum);

        Assert.Equal([held], cluster.Held(2));
        Assert.Equal(mode == BucketMode.LastWriteWins ? OutcomeKind.Done : null, answer()?.Kind);
    }

    [Fact]
    public void The_copy_of_the_coordinator_counts_only_once_it_is_durable()
    {
        var cluster = new QuorumCluster(bucket: Latest);
        cluster.Put(1, "first");
        cluster[1].HoldDisk = true;

        var answer = Begin(cluster, "second", QuorumSize.All);
        Assert.Null(answer());
        cluster[1].HoldDisk = false;
        cluster.Step(cluster[1], (_, _) => { });

        Assert.Equal(OutcomeKind.Done, answer()?.Kind);
    }

    [Fact]
    public void A_timestamp_is_not_sent_before_the_clock_ceiling_is_durable()
    {
        var cluster = new QuorumCluster(bucket: Latest);
        cluster.Put(1, "first");
        cluster.Pass(2 * cluster[1].Options.ClockLease);
        cluster[1].HoldDisk = true;

        Begin(cluster, "raises the ceiling", QuorumSize.One);
        Begin(cluster, "is below that", QuorumSize.One);

        Assert.Equal(["first"], cluster.Held(2));
    }

    [Fact]
    public void AWriteAfterAKill_WinsOverOneThatOnlyTheOthersHad()
    {
        var cluster = new QuorumCluster(bucket: Latest);
        cluster.Put(1, "first");
        cluster[1].HoldDisk = true;
        Assert.Equal(OutcomeKind.Done, Begin(cluster, "before", QuorumSize.Quorum)()?.Kind);

        cluster.Restart(1);

        Assert.Equal(["first"], cluster.Held(1));
        cluster.Pass(cluster[1].Options.ClockLease);
        cluster[1].Skew = -cluster[1].Options.ClockLease;
        Assert.Equal(OutcomeKind.Done, cluster.Put(1, "after").Kind);
        Assert.Equal(["after"], cluster.Held(2));
    }

    private static Func<QuorumOutcome?> Begin(QuorumCluster cluster, string value, QuorumSize w)
    {
        var answer = cluster.Begin(1, new QuorumRequest(QuorumCluster.Key, QuorumOperation.Put, Tag: null) { Value = Encoding.UTF8.GetBytes(value), W = w });
        cluster.DeliverAll();
        return answer;
    }
}
