using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>A restarted node must have the disk that it stopped with, and not an older copy.</summary>
public sealed class DiskReturnTests
{
    private static readonly DiskMark Known = new(Incarnation: 7, Start: 70, Synced: 500);

    [Theory]
    [InlineData(8, 80, 500, null)]
    [InlineData(9, 90, 612, null)]
    [InlineData(7, 70, 500, null)]
    [InlineData(7, 71, 500, "started 7 times already")]
    [InlineData(6, 60, 900, "records 6 starts, but the node has been started 7 times")]
    [InlineData(8, 80, 499, "1 changes that were on it are missing")]
    public void Comparing_two_positions_describes_how_a_disk_is_behind(long incarnation, ulong start, ulong synced, string? lacks)
    {
        var said = new DiskMark(incarnation, start, synced).Lacks(Known);
        if (lacks is null)
            Assert.Null(said);
        else
            Assert.Contains(lacks, said, StringComparison.Ordinal);
    }

    [Fact]
    public void A_replica_votes_once_a_majority_has_confirmed_its_disk()
    {
        var five = Configuration.Stable(1, Enumerable.Range(1, 5).Select(Member));
        var back = new DiskReturn(Id(1));
        Assert.True(back.IsTrusted(Configuration.Stable(1, [Member(1)])));
        Assert.False(back.IsTrusted(Configuration.None));
        back.Hear(Id(2), "n2", lacks: null);
        back.Hear(Id(9), "n9", lacks: null);
        Assert.False(back.IsTrusted(five));
        back.Hear(Id(3), "n3", lacks: null);
        Assert.True(back.IsTrusted(five));
        back.Hear(Id(4), "n4", "3 changes are missing");
        Assert.Equal((false, "3 changes are missing, according to n4"), (back.IsTrusted(five), back.Lacks));
    }

    [Fact]
    public void AReplicaThatIsNotTrusted_NeitherVotesNorProposes()
    {
        var cluster = new TestCluster(members: 3, customize: (number, options) => options with { IsReturning = number == 3 });
        Assert.Equal(OutcomeKind.Failed, cluster.Run(3, RegisterCommand.Increment(1)).Kind);
        cluster.Drop = Isolated(2);
        Assert.NotEqual(OutcomeKind.Done, cluster.Run(1, RegisterCommand.Increment(1)).Kind);
        cluster[3].Replica.Trust();
        Assert.Equal(OutcomeKind.Done, cluster.Run(1, RegisterCommand.Increment(1)).Kind);
        Assert.Equal(OutcomeKind.Done, cluster.Run(3, RegisterCommand.Increment(1)).Kind);
    }
}
