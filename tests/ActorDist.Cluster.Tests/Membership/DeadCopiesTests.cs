using ActorDist.Cluster.Membership;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class DeadCopiesTests
{
    private static readonly NodeDescription Original = new("n1", "akka://original", "", "", "", "disk1", 1);
    private static readonly NodeDescription Copy = Original with { Address = "akka://copy", Incarnation = 2 };

    private readonly DeadCopies _copies = new();

    [Fact]
    public void A_copy_is_dead_only_after_the_original_has_kept_announcing_itself()
    {
        const long Resumed = 60_000;
        Assert.Empty(Hear(Copy, now: 0));

        Assert.Empty(Hear(Original, Resumed));
        Assert.Empty(Hear(Original, Resumed + DeadCopies.Silence - 1));
        Assert.Equal([Copy.Address], Hear(Original, Resumed + DeadCopies.Silence));
    }

    [Fact]
    public void A_copy_that_keeps_announcing_itself_stays()
    {
        Hear(Original, now: 0);
        Hear(Copy, now: 1);

        Assert.Empty(Hear(Original, DeadCopies.Silence));
    }

    [Fact]
    public void The_previous_process_of_a_moved_node_stays_until_Akka_removes_it()
    {
        Hear(Copy, now: 0);

        Assert.Empty(Hear(Copy, DeadCopies.Silence));
    }

    [Fact]
    public void A_silent_node_with_another_disk_stays()
    {
        var replaced = Original with { DiskId = "disk2" };
        Hear(replaced, now: 0);

        Assert.Empty(Hear(replaced, DeadCopies.Silence));
    }

    [Fact]
    public void A_copy_is_dead_also_if_the_original_has_restarted_and_reached_its_incarnation()
    {
        var restarted = Original with { Incarnation = Copy.Incarnation };
        Hear(restarted, now: 0);

        Assert.Equal([Copy.Address], Hear(restarted, DeadCopies.Silence));
    }

    [Fact]
    public void The_silence_of_a_removed_copy_does_not_count_for_the_next_process_at_its_address()
    {
        Hear(Original, now: 0);
        _copies.Forget(Copy.Address);

        Assert.Empty(Hear(Original, DeadCopies.Silence));
    }

    private List<string> Hear(NodeDescription node, long now) => _copies.Hear(node, [Original, Copy], now);
}
