using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using Xunit;

namespace ActorDist.Core.Tests.Lifecycle;

public sealed class RejoiningTests
{
    private const string Cluster = "c";
    private static readonly Member[] Disks = [.. Enumerable.Range(1, 5).Select(i => new Member(new ReplicaId(0, (ulong)i), $"n{i}"))];
    private static readonly Configuration Three = Configuration.Stable(1, Disks[..3]);
    private static readonly Configuration Five = Configuration.Stable(1, Disks);

    [Fact]
    public void A_lone_node_forms_no_cluster_and_names_the_replicas_that_it_waits_for()
    {
        var rejoining = new Rejoining();
        for (var now = 0L; now < 1_000_000; now += 1000)
        {
            var step = rejoining.Look(Knows(1), isMember: false, [], now);
            Assert.False(step.Begin);
            Assert.Equal("a majority of its replicas n1, n2, n3 (present: n1)", step.Waits);
        }
    }

    [Fact]
    public void A_node_joins_a_running_cluster_and_prefers_the_one_with_a_majority()
    {
        var rejoining = new Rejoining();
        rejoining.Hear(Waits(2, follows: 1), 0);
        rejoining.Hear(new Whereabouts(Knows(3), IsMember: true, HasMajority: false, Follows: null), 0);
        Assert.Equal(Disks[2].Id, rejoining.Look(Knows(1), isMember: false, [], 0).Join);
        rejoining.Hear(new Whereabouts(Knows(4), IsMember: true, HasMajority: true, Follows: null), 0);
        Assert.Equal(Disks[3].Id, rejoining.Look(Knows(1), isMember: false, [], 0).Join);
    }

    [Theory]
    [InlineData(false, 0, true)]
    [InlineData(true, Rejoining.Settle - 1, false)]
    [InlineData(true, Rejoining.Settle, true)]
    public void The_only_replica_gives_silent_peers_time_before_it_forms_a_cluster(bool hasSilentPeers, long now, bool forms)
    {
        var rejoining = new Rejoining { HasSilentPeers = hasSilentPeers };
        var self = new Standing(Disks[0], Cluster, Configuration.Stable(1, Disks[..1]));
        rejoining.Look(self, isMember: false, [], 0);

        Assert.Equal(forms, rejoining.Look(self, isMember: false, [], now).Begin);
    }

    [Fact]
    public void A_majority_waits_for_the_other_replicas_and_old_reports_expire()
    {
        var rejoining = new Rejoining();
        rejoining.Hear(Waits(3, follows: 1), 0);
        Assert.False(rejoining.Look(Knows(1), isMember: false, [], 0).Begin);
        Assert.True(rejoining.Look(Knows(1), isMember: false, [], Rejoining.Settle).Begin);
        Assert.False(rejoining.Look(Knows(1), isMember: false, [], Rejoining.Fresh + 1).Begin);
    }

    /// <summary>n1 has the lowest ID. Once it hears a majority, n3 supports it instead of n2, and both would form a cluster.</summary>
    [Fact]
    public void A_candidate_waits_while_a_present_replica_does_not_support_it()
    {
        var rejoining = new Rejoining();
        rejoining.Hear(new Whereabouts(Knows(1), IsMember: false, HasMajority: false, Follows: null), 0);
        rejoining.Hear(Waits(3, follows: 2), 0);

        Assert.False(rejoining.Look(Knows(2), isMember: false, [], 0).Begin);
        Assert.True(rejoining.Look(Knows(2), isMember: false, [], Rejoining.Settle).Begin);
    }

    [Fact]
    public void A_candidate_forms_the_cluster_at_once_only_if_every_replica_supports_it()
    {
        var rejoining = new Rejoining();
        rejoining.Hear(Waits(2, follows: 2), 0);
        rejoining.Hear(Waits(3, follows: 1), 0);
        Assert.False(rejoining.Look(Knows(1), isMember: false, [], 0).Begin);

        rejoining.Hear(Waits(2, follows: 1), 1);
        Assert.True(rejoining.Look(Knows(1), isMember: false, [], 1).Begin);

        rejoining.HasSilentPeers = true;
        Assert.False(rejoining.Look(Knows(1), isMember: false, [], 1).Begin);
    }

    [Fact]
    public void A_majority_of_an_outdated_replica_set_forms_no_cluster()
    {
        var rejoining = new Rejoining();
        var later = new Standing(Disks[2], Cluster, Configuration.Stable(2, Disks[2..]));
        rejoining.Hear(Waits(2, follows: 1), 0);
        rejoining.Hear(new Whereabouts(later, IsMember: false, HasMajority: false, Follows: null), 0);
        Assert.Equal("a majority of its replicas n3, n4, n5 (present: n3)", rejoining.Look(Knows(1), isMember: false, [], Rejoining.Settle).Waits);
    }

    [Fact]
    public void A_node_does_not_join_a_foreign_cluster()
    {
        var rejoining = new Rejoining();
        rejoining.Hear(new Whereabouts(Knows(2) with { Cluster = "d" }, IsMember: true, HasMajority: true, Follows: null), 0);
        Assert.Null(rejoining.Look(Knows(1), isMember: false, [], 0).Join);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_separate_minority_restarts_to_join_the_majority_with_an_old_or_an_empty_disk(bool isNew)
    {
        var self = isNew ? new Standing(new Member(new ReplicaId(9, 9), "n1"), null, Configuration.None) : Knows(1);
        var rejoining = new Rejoining();
        for (var now = 0L; now <= Rejoining.Settle; now += 1000)
        {
            rejoining.Hear(new Whereabouts(Knows(2), IsMember: true, HasMajority: true, Follows: null), now);
            Assert.Equal(now == Rejoining.Settle, rejoining.Look(self, isMember: true, [], now).StartAgain is not null);
        }

        Assert.Null(rejoining.Look(self, isMember: true, [Disks[1].Id], Rejoining.Settle).StartAgain);
    }

    /// <summary>The clusters {n1, n5} and {n2, n3} meet through n5 and n3 alone, so the nodes' own IDs would pick the wrong side.</summary>
    [Fact]
    public void Of_two_minorities_only_the_one_without_the_lowest_disk_restarts_and_it_joins_the_other()
    {
        var n3 = new Rejoining();
        var n5 = new Rejoining();
        for (var now = 0L; now <= 60_000; now += 1000)
        {
            n3.Hear(ReportOf(5, together: 1), now);
            n5.Hear(ReportOf(3, together: 2), now);
            Assert.Equal(now >= Rejoining.Settle, n3.Look(OneOfFive(3), isMember: true, [Disks[1].Id], now).StartAgain is not null);
            Assert.Null(n5.Look(OneOfFive(5), isMember: true, [Disks[0].Id], now).StartAgain);
        }

        var restarted = new Rejoining();
        restarted.Hear(ReportOf(2, together: 3), 0);
        restarted.Hear(ReportOf(5, together: 1), 0);
        Assert.Equal(Disks[4].Id, restarted.Look(OneOfFive(3), isMember: false, [], 0).Join);
    }

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("the other is no member", false)]
    [InlineData("the other is in a foreign cluster", false)]
    [InlineData("the other has an older replica set", false)]
    [InlineData("the other is in this Akka cluster", false)]
    [InlineData("this node has a majority", false)]
    [InlineData("this node has an empty disk", false)]
    public void A_minority_yields_to_a_lower_one_unless(string exception, bool yields)
    {
        var report = ReportOf(1, together: 2);
        report = exception switch
        {
            "the other is no member" => report with { IsMember = false },
            "the other is in a foreign cluster" => report with { Standing = report.Standing with { Cluster = "other" } },
            _ => report,
        };
        var self = exception switch
        {
            "the other has an older replica set" => new Standing(Disks[2], Cluster, Configuration.Stable(2, Disks)),
            "this node has an empty disk" => new Standing(Disks[2], null, Configuration.None),
            _ => OneOfFive(3),
        };
        ReplicaId[] together = exception switch
        {
            "the other is in this Akka cluster" => [Disks[0].Id],
            "this node has a majority" => [Disks[3].Id, Disks[4].Id],
            _ => [],
        };
        var rejoining = new Rejoining();
        var hasYielded = false;
        for (var now = 0L; now <= 60_000; now += 1000)
        {
            rejoining.Hear(report, now);
            hasYielded |= rejoining.Look(self, isMember: true, together, now).StartAgain is not null;
        }

        Assert.Equal(yields, hasYielded);
    }

    /// <summary>
    /// Five nodes wait, under every combination of broken links. At most one may form the cluster. One must do so if some node reaches a
    /// majority, and all such nodes reach each other.
    /// </summary>
    [Fact]
    public void At_most_one_node_forms_a_cluster_whichever_links_are_broken()
    {
        (int A, int B)[] links = [.. from a in Enumerable.Range(0, 5) from b in Enumerable.Range(a + 1, 4 - a) select (a, b)];
        for (var cut = 0; cut < 1 << links.Length; cut++)
        {
            var whole = links.Where((_, link) => (cut >> link & 1) == 0).ToList();
            var nodes = Disks.Select(_ => new Rejoining()).ToList();
            List<RejoiningStep> steps = [];
            for (var now = 0L; now <= 3 * Rejoining.Settle; now += 1000)
            {
                steps = [.. nodes.Select((node, i) => node.Look(new Standing(Disks[i], Cluster, Five), isMember: false, [], now))];
                foreach (var (a, b) in whole)
                {
                    nodes[a].Hear(steps[b].Says, now);
                    nodes[b].Hear(steps[a].Says, now);
                }
            }

            var hearing = Enumerable.Range(0, 5).Where(node => whole.Count(link => link.A == node || link.B == node) >= 2).ToList();
            var agree = hearing.Count > 0 && hearing.TrueForAll(a => hearing.TrueForAll(b => a >= b || whole.Contains((a, b))));
            Assert.InRange(steps.Count(step => step.Begin), agree ? 1 : 0, 1);
        }
    }

    [Theory]
    [InlineData("n1", "second", true, 61_000, true)]
    [InlineData("n1", "second", true, 180_000, false)]
    [InlineData("n1", "recovered", false, 0, false)]
    [InlineData("n4", "second", true, 0, false)]
    [InlineData("n1", Cluster, true, 0, false)]
    public void AnotherCluster_IsAConflict_WhileItHasAMajorityAndExpectsThisNode(string name, string cluster, bool hasMajority, long now, bool expected)
    {
        var (rejoining, self) = (new Rejoining(), new Member(new ReplicaId(9, 9), name));
        var grown = new Standing(Disks[1], Cluster, Configuration.Stable(3, Disks[..3]));
        rejoining.Hear(new Whereabouts(grown, IsMember: true, hasMajority, Follows: null), 0);

        Assert.Equal(expected, rejoining.FindConflict(new Standing(self, cluster, Configuration.Stable(1, [self])), now) is not null);
        Assert.Null(rejoining.FindConflict(new Standing(self, Cluster: null, Configuration.None), now));
        Assert.Null(rejoining.FindConflict(new Standing(self, "restored", Configuration.Stable(1, [self, .. Disks[3..]])), now));
    }

    private static Standing Knows(int node) => new(Disks[node - 1], Cluster, Three);

    private static Standing OneOfFive(int node) => new(Disks[node - 1], Cluster, Five);

    private static Whereabouts ReportOf(int member, int together) =>
        new Rejoining().Look(OneOfFive(member), isMember: true, [Disks[together - 1].Id], 0).Says;

    private static Whereabouts Waits(int node, int follows) => new(Knows(node), IsMember: false, HasMajority: true, Disks[follows - 1].Id);
}
