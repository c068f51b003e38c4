using ActorDist.Core.Consensus;
using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

/// <summary>The members 0 and 1 do not hear each other. The third replica, 2, votes but is not a member.</summary>
public sealed class OutsiderTests
{
    private static readonly Configuration Replicas =
        Configuration.Stable(1, Enumerable.Range(0, 3).Select(node => new Member(Disk(node), $"n{node}")));

    [Fact]
    public void A_non_member_replica_completes_the_majority_of_the_member_that_it_reaches()
    {
        Assert.Empty(ViewOf(1).WithOutsiders([]).Survivors());

        var view = ViewOf(1).WithOutsiders([Reaching(1)]);

        Assert.Equal([1, 2], view.Survivors());
        Assert.Equal([0], view.Losers(1));
        Assert.Empty(view.ConfirmedLinks);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void The_older_member_survives_if_a_non_member_replica_reaches_both(int self) =>
        Assert.Equal([0, 2], ViewOf(self).WithOutsiders([Reaching(0, 1)]).Survivors());

    [Fact]
    public void A_non_member_replica_that_has_joined_the_other_side_does_not_count() =>
        Assert.DoesNotContain(2, ViewOf(0).WithOutsiders([Reaching(0, 1) with { HasJoined = true }]).Survivors());

    [Fact]
    public void A_replica_still_counts_if_the_member_that_admitted_it_has_died() =>
        Assert.Equal([1, 2], ViewOf(1).WithOutsiders([Reaching(1) with { HasJoined = true }]).Survivors());

    [Fact]
    public void A_non_member_with_a_disk_outside_the_replica_set_does_not_count() =>
        Assert.Empty(ViewOf(1).WithOutsiders([Reaching(1) with { Disk = Disk(7) }]).Survivors());

    [Fact]
    public void A_replica_majority_continues_although_none_of_its_nodes_is_up() =>
        Assert.Equal([1, 2], ViewOf(1, MemberPhase.Joining).WithOutsiders([Reaching(1)]).Survivors());

    private static ReplicaId Disk(int node) => new(0, (ulong)node + 1);

    private static Outsider Reaching(params int[] members) => new(Disk(2), members.ToHashSet());

    private static PartitionView ViewOf(int self, MemberPhase younger = MemberPhase.Up) => new(
        [new(Disk(0), MemberPhase.Up, AddressOrder: 0, IsHeard: self == 0), new(Disk(1), younger, AddressOrder: 1, IsHeard: self == 1)],
        Replicas,
        new HashSet<(int, int)> { (self, 1 - self) });
}
