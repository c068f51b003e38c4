using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Counters;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

public sealed class RightsMemoryTests
{
    private const string Key = "stock";

    private static readonly ReplicaId Disk = new(7, 7);
    private static readonly Origin First = new(new ReplicaId(1, 1), 1);
    private static readonly Origin Second = First with { Epoch = 2 };
    private static readonly Origin Third = First with { Epoch = 3 };
    private static readonly BoundedCounter Ten = BoundedCounter.Empty.Increment(First, 10);
    private static readonly BoundedCounter Seven = Ten.Merge(Ten.Decrement(First, 3)!);

    private readonly RightsMemory _memory = new();

    public RightsMemoryTests() => _memory.Begin(First, Disk);

    [Fact]
    public void An_unconfirmed_decrement_blocks_inheritance_until_the_state_has_it()
    {
        _memory.Changed(First, Key, Ten);
        _memory.Changed(First, Key, Seven);
        _memory.Saved(Key, Ten);
        _memory.Begin(Second, Disk);

        Assert.Empty(_memory.Predecessors(Key, Ten));
        Assert.Equal([First], _memory.Predecessors(Key, Seven));
        Assert.Equal([First], _memory.Predecessors("another", Ten));
    }

    [Fact]
    public void A_claim_that_missed_the_disk_is_not_made_again()
    {
        _memory.Begin(Second, Disk);
        _memory.Changed(Second, Key, Ten.Merge(Ten.Transfer(First, Second, 10)!));
        _memory.Begin(Third, Disk);

        Assert.Empty(_memory.Predecessors(Key, Ten));
    }

    [Fact]
    public void A_later_change_does_not_hide_a_lost_one()
    {
        _memory.Changed(First, Key, Seven);
        _memory.Begin(Second, Disk);
        var later = Ten.Merge(Ten.Increment(Second, 1));
        _memory.Changed(Second, Key, later);
        _memory.Saved(Key, later);

        Assert.Empty(_memory.Predecessors(Key, later));
    }

    [Fact]
    public void An_ended_incarnation_cannot_spend()
    {
        _memory.Begin(Second, Disk);

        Assert.Throws<InvalidOperationException>(() => _memory.Changed(First, Key, Seven));
    }

    [Fact]
    public void Another_disk_inherits_nothing()
    {
        _memory.Begin(Second, new ReplicaId(8, 8));

        Assert.Empty(_memory.Predecessors(Key, Ten));
    }
}
