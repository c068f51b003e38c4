using ActorDist.Cluster.Health;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Health;

public sealed class RestartRulesTests
{
    private static readonly Member[] Members = [.. Enumerable.Range(1, 5).Select(i => new Member(ReplicaId.From((UInt128)i), $"n{i}"))];
    private static readonly Member Self = Members[0];
    private static readonly Member OnNewDisk = new(ReplicaId.From((UInt128)9), "n1");

    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(3, 0, false)]
    [InlineData(3, 1, true)]
    [InlineData(4, 1, false)]
    [InlineData(4, 2, true)]
    [InlineData(5, 1, false)]
    [InlineData(5, 2, true)]
    public void A_replica_has_caught_up_once_it_was_compared_with_a_majority(int replicas, int comparedPeers, bool hasCaughtUp)
    {
        var peers = Members[1..replicas].Select((peer, i) => new RepairStatus.Peer(peer.Name, true, i < comparedPeers ? 0 : null, 0));
        var reason = RestartRules.WhyBehind(Self, Configuration.Stable(1, Members[..replicas]), new RepairStatus([.. peers], 0, 0));
        Assert.Equal(hasCaughtUp, reason is null);
    }

    [Fact]
    public void A_node_that_lost_its_disk_is_behind_until_its_replacement_is_complete()
    {
        var none = new RepairStatus([], 0, 0);
        var replacing = Configuration.Joint(2, Members[..3], [OnNewDisk, .. Members[1..3]]);
        var reason = RestartRules.WhyBehind(OnNewDisk, Configuration.Stable(1, Members[..3]), none);

        Assert.Contains("replicas replace -o n1", reason, StringComparison.Ordinal);
        Assert.Contains("is changing", RestartRules.WhyBehind(OnNewDisk, replacing, none), StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_outside_the_replica_set_has_caught_up_and_may_always_stop()
    {
        var replicas = Configuration.Stable(1, Members[..3]);
        Assert.Null(RestartRules.WhyBehind(Members[3], replicas, new RepairStatus([], 0, 0)));
        Assert.Null(RestartRules.CheckStop(Members[3], replicas, Disks(Members[..2])).Objection);
        Assert.Null(RestartRules.CheckStop(OnNewDisk, replicas, Disks(Members[1..3])).Objection);
    }

    [Theory]
    [InlineData(3, 3, true, false)]
    [InlineData(3, 2, false, true)]
    [InlineData(3, 1, false, false)]
    [InlineData(4, 4, true, false)]
    [InlineData(4, 3, false, true)]
    [InlineData(5, 4, true, false)]
    [InlineData(5, 3, false, true)]
    [InlineData(5, 2, false, false)]
    [InlineData(1, 1, false, false)]
    [InlineData(2, 5, false, false)]
    public void A_replica_waits_only_while_it_stands_in_for_a_missing_one(int replicas, int running, bool mayStop, bool waits)
    {
        var verdict = RestartRules.CheckStop(Self, Configuration.Stable(1, Members[..replicas]), Disks(Members[..running]));
        Assert.Equal((mayStop, waits), (verdict.Objection is null, verdict.IsWorthWaiting));
    }

    [Fact]
    public void A_new_disk_does_not_count_before_it_has_replaced_the_lost_one()
    {
        Member[] running = [OnNewDisk, .. Members[1..3]];
        Assert.True(RestartRules.CheckStop(Members[2], Configuration.Stable(1, Members[..3]), Disks(running)).IsWorthWaiting);
        Assert.True(RestartRules.CheckStop(Members[2], Configuration.Joint(2, Members[..3], running), Disks(running)).IsWorthWaiting);
        Assert.Null(RestartRules.CheckStop(Members[2], Configuration.Stable(3, running), Disks(running)).Objection);
    }

    private static HashSet<ReplicaId> Disks(Member[] members) => [.. members.Select(member => member.Id)];
}
