using ActorDist.Cluster.Membership;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ContactsTests
{
    private static readonly NodeDescription Own = Node(1);
    private static readonly NodeDescription Peer = Node(2);

    private readonly Contacts _contacts = new();

    [Fact]
    public void A_node_of_the_same_cluster_is_accepted() => Assert.Null(Contacts.Refusal(Own, Peer));

    [Theory]
    [InlineData("shop", "staging")]
    [InlineData("shop", "")]
    [InlineData("", "")]
    public void A_foreign_or_empty_disk_is_refused(string own, string other) =>
        AssertRefused("same cluster", Own with { ClusterId = own }, Peer with { ClusterId = other });

    [Fact]
    public void A_peer_with_our_own_disk_id_is_refused() => AssertRefused("copies of one disk", Own, Peer with { DiskId = Own.DiskId });

    [Fact]
    public void An_incompatible_version_is_refused() =>
        AssertRefused("upgrade n1", Own, Peer with { OldestWire = ClusterVersion.Newest + 1, NewestWire = ClusterVersion.Newest + 1 });

    [Fact]
    public void Another_shard_count_is_refused() => AssertRefused("shards is", Own, Peer with { SharedSettings = "shards=7" });

    [Fact]
    public void A_link_must_work_in_both_directions()
    {
        _contacts.Hear(Own, From(Peer) with { Reaches = [] }, now: 0);
        Assert.Empty(_contacts.Current(now: 0));

        _contacts.Hear(Own, From(Peer), now: 0);
        Assert.Single(_contacts.Current(now: 0));
    }

    [Fact]
    public void An_answer_is_due_again_until_the_peer_confirms_it_or_falls_silent()
    {
        _contacts.Hear(Own, From(Peer) with { Reaches = [] }, now: 0);
        Assert.Equal([Peer.Address], _contacts.Unconfirmed(Contacts.RepeatFor));
        Assert.Empty(_contacts.Unconfirmed(Contacts.RepeatFor + 1));

        _contacts.Hear(Own, From(Peer) with { Reaches = [] }, now: 2_000);
        _contacts.Hear(Own, From(Peer), now: 2_000);
        Assert.Empty(_contacts.Unconfirmed(now: 2_000));
    }

    [Fact]
    public void A_silent_contact_expires()
    {
        _contacts.Hear(Own, From(Peer), now: 0);

        Assert.Single(_contacts.Current(Contacts.Lifetime));
        Assert.Empty(_contacts.Current(Contacts.Lifetime + 1));
    }

    [Fact]
    public void A_late_greeting_of_the_previous_process_is_ignored()
    {
        var restarted = Peer with { Incarnation = 2, Uid = 9 };

        _contacts.Hear(Own, From(restarted), now: 0);
        _contacts.Hear(Own, From(Peer), now: 1);

        Assert.Equal(restarted, Assert.Single(_contacts.Current(now: 1)).Node);
    }

    private static void AssertRefused(string reason, NodeDescription one, NodeDescription other)
    {
        Assert.Contains(reason, Contacts.Refusal(one, other), StringComparison.Ordinal);
        Assert.Contains(reason, Contacts.Refusal(other, one), StringComparison.Ordinal);
    }

    private static Greeting From(NodeDescription node) => new(node, IsAnswer: false, IsVoting: true, Members: [], Reaches: [Own.Uid]);

    private static NodeDescription Node(int number) => new($"n{number}", $"akka://n{number}", "", "", "", $"disk{number}", 1)
    {
        Uid = number,
        ClusterId = "shop",
        OldestWire = ClusterVersion.Newest,
        SharedSettings = "shards=50",
    };
}
