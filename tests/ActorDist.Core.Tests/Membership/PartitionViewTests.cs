using System.Numerics;
using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

/// <summary>
/// Sets of nodes are bit masks, and node 0 is the oldest. A heartbeat is a round trip, so a one-way loss breaks a link for both ends.
/// </summary>
public sealed class PartitionViewTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void With_any_links_and_replicas_exactly_the_best_connected_majority_continues(int count)
    {
        foreach (var links in Matrices(count))
        {
            var connected = Sets(count).Where(set => IsConnected(set, links)).ToList();
            var views = Enumerable.Range(0, count).Select(self => Known(links, GossipPeers(count, links, self))).ToList();
            foreach (var replicas in Sets(count))
            {
                var expected = connected.Where(set => 2 * Size(set & replicas) > Size(replicas)).DefaultIfEmpty()
                    .MaxBy(set => (Size(set & replicas), Size(set), Nodes(set).Sum(node => 32 >> node)));

                var chosen = views.Select((reports, self) => Mask(View(count, replicas, reports, self).Survivors())).ToList();

                var running = Mask(Enumerable.Range(0, count).Where(self => Has(chosen[self], self)));
                var agree = IsConnected(running, links) && Nodes(running).All(self => chosen[self] == running);
                if (!agree || (expected != 0 && running != expected))
                    Assert.Fail($"Replicas {replicas:b}, broken {string.Join(' ', links)}: expected {expected:b}, but {running:b} run.");
            }
        }
    }

    /// <summary>The views come from different matrices too, as they do if links flap and reports are outdated.</summary>
    [Theory]
    [InlineData(2, 0b11)]
    [InlineData(3, 0b111)]
    [InlineData(4, 0)]
    [InlineData(4, 0b1110)]
    [InlineData(4, 0b1111)]
    public void No_two_views_choose_separate_sides(int count, int replicas)
    {
        var sides = (
            from links in Matrices(count)
            from observers in Sets(count)
            let reports = Known(links, observers)
            from self in Nodes(observers)
            select Mask(View(count, replicas, reports, self).Survivors())).Where(side => side != 0).ToHashSet();

        Assert.True(sides.Count > 1);
        Assert.All(sides, side => Assert.DoesNotContain(sides, other => (side & other) == 0));
    }

    [Fact]
    [FullTier]
    public void Both_properties_hold_for_five_nodes()
    {
        With_any_links_and_replicas_exactly_the_best_connected_majority_continues(5);
        foreach (var replicas in (int[])[0b10000, 0b11000, 0b11100, 0b11110, 0b11111])
            No_two_views_choose_separate_sides(5, replicas);
    }

    [Fact]
    public void The_first_node_to_notice_that_the_oldest_is_dead_does_not_lose() =>
        Assert.Equal([1, 2], View(3, 0b111, [(2, 0)], self: 2).Survivors());

    [Fact]
    public void A_joining_replica_displaces_no_member() =>
        Assert.Equal([0, 1, 2], View(4, 0b1011, [(2, 3), (3, 2)], self: 3, MemberPhase.Joining).Survivors());

    [Fact]
    public void A_joining_replica_completes_a_majority() =>
        Assert.Equal([1, 2], View(3, 0b111, [(1, 0), (2, 0)], self: 1, MemberPhase.Joining).Survivors());

    [Fact]
    public void Members_that_are_partitioned_from_the_only_replica_stop_whatever_its_member_status() => Assert.All(
        Enum.GetValues<MemberPhase>(), phase => Assert.Equal([0, 1], View(3, 0b100, [(0, 2), (1, 2)], self: 0, phase).Losers(self: 0)));

    [Fact]
    public void A_downed_member_still_counts_in_the_size_of_the_cluster() =>
        Assert.Empty(View(3, replicas: 0, [(0, 1), (0, 2)], self: 0, MemberPhase.Departing).Survivors());

    [Fact]
    public void The_lowest_address_breaks_a_tie_without_a_replica_majority() =>
        Assert.Equal([0], View(2, 0b11, [(0, 1)], self: 0).Survivors());

    [Fact]
    public void A_link_is_named_once_both_ends_report_it() =>
        Assert.Equal([(1, 2)], View(3, 0b111, [(0, 1), (1, 2), (2, 1)], self: 0).ConfirmedLinks);

    [Theory]
    [InlineData(3, true, true)]
    [InlineData(3, false, false)]
    [InlineData(5, false, true)]
    public void A_partitioned_member_stops_early_if_its_majority_needs_a_joining_replica_known_only_from_gossip(
        int count, bool isIntroduced, bool continues)
    {
        var view = View(count, replicas: (1 << count) - 1, [(0, 1)], self: 0, MemberPhase.Joining, isIntroduced);

        Assert.Contains(0, view.Survivors());
        Assert.Equal(continues, view.ForEarlyStop(0).Survivors().Contains(0));
    }

    [Fact]
    public void A_late_introduction_does_not_stop_both_ends_of_a_broken_link() => Assert.Equal(
        [0, 2], View(3, 0b111, [(0, 1), (1, 0)], self: 0, MemberPhase.Joining, isIntroduced: false).ForEarlyStop(0).Survivors());

    private static PartitionView View(
        int count, int replicas, HashSet<(int, int)> reports, int self, MemberPhase youngest = MemberPhase.Up, bool isIntroduced = true)
    {
        var members = Enumerable.Range(0, count).Select(node => new PartitionMember(
            Disk(node), node == count - 1 ? youngest : MemberPhase.Up, AddressOrder: node, IsHeard: !reports.Contains((self, node)),
            IsIntroduced: isIntroduced));
        var set = replicas == 0 ? Configuration.None
            : Configuration.Stable(1, Nodes(replicas).Select(node => new Member(Disk(node), $"n{node}")));
        return new PartitionView([.. members], set, reports);

        static ReplicaId Disk(int node) => new(0, (ulong)node + 1);
    }

    private static IEnumerable<HashSet<(int A, int B)>> Matrices(int count)
    {
        var pairs = Enumerable.Range(0, count).SelectMany(a => Enumerable.Range(0, a), (a, b) => (a, b)).ToList();
        return Sets(pairs.Count).Prepend(0).Select(broken => Nodes(broken)
            .SelectMany(index => new (int A, int B)[] { pairs[index], (pairs[index].b, pairs[index].a) }).ToHashSet());
    }

    private static int GossipPeers(int count, HashSet<(int A, int B)> links, int self) => Enumerable.Range(0, count).Aggregate(
        1 << self,
        (reached, _) => Mask(Enumerable.Range(0, count).Where(node => Nodes(reached).Any(peer => !links.Contains((peer, node))))));

    private static HashSet<(int, int)> Known(HashSet<(int A, int B)> links, int observers) =>
        [.. links.Where(link => Has(observers, link.A))];

    private static bool IsConnected(int set, HashSet<(int A, int B)> links) => !links.Any(link => Has(set, link.A) && Has(set, link.B));

    private static IEnumerable<int> Sets(int count) => Enumerable.Range(1, (1 << count) - 1);

    private static IEnumerable<int> Nodes(int set) => Enumerable.Range(0, 10).Where(node => Has(set, node));

    private static int Mask(IEnumerable<int> nodes) => nodes.Sum(node => 1 << node);

    private static int Size(int set) => BitOperations.PopCount((uint)set);

    private static bool Has(int set, int node) => (set >> node & 1) != 0;
}
