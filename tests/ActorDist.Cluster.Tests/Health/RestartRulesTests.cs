using ActorDist.Cluster.Health;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Repair;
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
        Assert.Null(RestartRules.CheckStop(Members[3].Id, replicas, Healthy(Members[..2])).Objection);
        Assert.Null(RestartRules.CheckStop(OnNewDisk.Id, replicas, Healthy(Members[1..3])).Objection);
    }

    [Theory]
    [InlineData(3, 3, nameof(StopKind.Safe))]
    [InlineData(3, 2, nameof(StopKind.Needed))]
    [InlineData(3, 1, nameof(StopKind.NotHelping))]
    [InlineData(4, 4, nameof(StopKind.Safe))]
    [InlineData(4, 3, nameof(StopKind.Needed))]
    [InlineData(5, 4, nameof(StopKind.Safe))]
    [InlineData(5, 3, nameof(StopKind.Needed))]
    [InlineData(5, 2, nameof(StopKind.NotHelping))]
    [InlineData(1, 1, nameof(StopKind.Unavoidable))]
    [InlineData(2, 5, nameof(StopKind.Unavoidable))]
    public void A_replica_is_needed_only_while_it_stands_in_for_a_missing_one(int replicas, int running, string kind)
    {
        var verdict = RestartRules.CheckStop(Self.Id, Configuration.Stable(1, Members[..replicas]), Healthy(Members[..running]));
        Assert.Equal(kind, verdict.Kind.ToString());
    }

    [Fact]
    public void A_new_disk_does_not_count_before_it_has_replaced_the_lost_one()
    {
        Member[] running = [OnNewDisk, .. Members[1..3]];
        Assert.Equal(StopKind.Needed, KindIn(Configuration.Stable(1, Members[..3])));
        Assert.Equal(StopKind.Needed, KindIn(Configuration.Joint(2, Members[..3], running)));
        Assert.Equal(StopKind.Safe, KindIn(Configuration.Stable(3, running)));

        StopKind KindIn(Configuration replicas) => RestartRules.CheckStop(Members[2].Id, replicas, Healthy(running)).Kind;
    }

    [Fact]
    public void A_peer_counts_only_if_it_writes_is_repaired_and_is_not_stopping()
    {
        var peer = Healthy(Members)[2];
        Assert.Contains("n3 cannot write", ObjectionTo(peer with { CanWrite = false }), StringComparison.Ordinal);
        Assert.Contains("n3 is being repaired", ObjectionTo(peer with { IsRepaired = false }), StringComparison.Ordinal);
        Assert.Contains("n3 is stopping", ObjectionTo(peer with { Intent = StopIntent.Stopping }), StringComparison.Ordinal);
        Assert.Null(ObjectionTo(peer with { Intent = StopIntent.Waiting }));

        static string? ObjectionTo(ReplicaCondition third) =>
            RestartRules.CheckStop(Self.Id, Configuration.Stable(1, Members[..3]), [.. Healthy(Members[..2]), third]).Objection;
    }

    [Fact]
    public void A_peer_that_runs_on_a_new_disk_is_not_reported_as_silent()
    {
        var verdict = RestartRules.CheckStop(Self.Id, Configuration.Stable(1, Members[..3]), Healthy([Self]), outsiders: ["n3", "n4"]);

        Assert.Contains(": n2 does not answer, n3 has a new disk, which is not a replica. If", verdict.Objection, StringComparison.Ordinal);
    }

    [Fact]
    public void Waiting_replicas_give_up_the_majority_only_if_all_replicas_wait()
    {
        var replicas = Configuration.Stable(1, Members[..3]);
        var waiting = Healthy(Members).Select(each => each with { Intent = StopIntent.Waiting }).ToArray();
        Assert.Equal(StopKind.Needed, RestartRules.CheckStop(Self.Id, replicas, waiting[..2]).Kind);
        Assert.Equal(StopKind.Unavoidable, RestartRules.CheckStop(Self.Id, replicas, waiting[..3]).Kind);
    }

    [Fact]
    public void During_a_change_a_restarted_replica_serves_and_no_working_replica_may_stop()
    {
        var growing = Configuration.Joint(2, Members[..3], Members);
        var answers = Healthy(Members);
        answers[4] = answers[4] with { CanWrite = false };

        Assert.All(Members, member => Assert.Null(RestartRules.WhyBehind(member, growing, new RepairStatus([], 0, 0))));
        Assert.Equal(StopKind.Needed, RestartRules.CheckStop(Self.Id, growing, answers).Kind);
        Assert.Equal(StopKind.NotHelping, RestartRules.CheckStop(Members[4].Id, growing, answers).Kind);
    }

    private static ReplicaCondition[] Healthy(Member[] members) =>
        [.. members.Select(member => new ReplicaCondition(member.Id, CanWrite: true, IsRepaired: true, StopIntent.None))];
}
