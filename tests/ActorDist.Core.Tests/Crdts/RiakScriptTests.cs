using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Counters;
using ActorDist.Core.Crdts.Flags;
using ActorDist.Core.Crdts.Maps;
using ActorDist.Core.Crdts.Sets;
using ActorDist.Core.Tests.Crdts.Laws;
using Xunit;

namespace ActorDist.Core.Tests.Crdts;

/// <summary>Scenarios from the tests of Riak's data types. These merge orders broke earlier implementations.</summary>
public sealed class RiakScriptTests
{
    private static readonly Origin A = LawSuite.OriginOf(0);
    private static readonly Origin B = LawSuite.OriginOf(1);

    [Fact]
    public void A_removal_holds_after_a_merge_of_disjoint_sets()
    {
        var a1 = AddWinsSet.Empty.Add(A, "bar");
        var b1 = AddWinsSet.Empty.Add(B, "baz");
        var c = a1.Merge(b1);
        var a2 = a1.Merge(a1.Remove("bar"));
        Assert.Equal("baz", Assert.Single(a2.Merge(c).Elements));
    }

    [Fact]
    public void An_element_that_both_of_its_writers_removed_stays_removed()
    {
        var a = AddWinsSet.Empty.Add(A, "Z");
        var a2 = a.Merge(a.Remove("Z"));
        var b = AddWinsSet.Empty.Add(B, "Z");
        var a3 = b.Merge(a2);
        var b2 = b.Merge(b.Remove("Z"));
        Assert.Empty(a3.Merge(a).Merge(b2).Elements);
    }

    [Fact]
    public void A_removal_applies_without_the_other_updates_of_its_replica()
    {
        var a = AddWinsSet.Empty.Add(A, "A");
        var b = a.Merge(a.Add(B, "B"));
        Assert.Empty(a.Merge(b.Remove("A")).Elements);
    }

    [Fact]
    public void Map_merges_are_associative()
    {
        var a = Do(ResetRemoveMap.Empty, map => map.Add(A, "0", "X"));
        var b = Do(Do(ResetRemoveMap.Empty, map => map.Add(B, "0", "X")), map => map.Remove("0", "X"));
        var c = Do(a, map => map.RemoveField(FieldType.Set, "X"));
        var expected = CrdtEncoding.Encode(a.Merge(b).Merge(c));
        Assert.Equal(expected, CrdtEncoding.Encode(a.Merge(c).Merge(b)));
        Assert.Equal(expected, CrdtEncoding.Encode(b.Merge(c).Merge(a)));
        Assert.Empty(a.Merge(b).Merge(c).Fields());
    }

    [Fact]
    public void A_recreated_map_field_keeps_a_concurrent_addition()
    {
        var a = Do(ResetRemoveMap.Empty, map => map.Add(A, "0", "X"));
        var b = Do(a, map => map.Add(B, "1", "X"));
        a = Do(a, map => map.Remove("0", "X"));
        a = Do(a, map => map.RemoveField(FieldType.Set, "X"));
        a = Do(a, map => map.Add(A, "2", "X"));
        Assert.Equal(["2"], a.Elements("X"));
        Assert.Equal(["1", "2"], a.Merge(b).Elements("X"));
    }

    [Fact]
    public void A_recreated_map_field_does_not_regain_its_old_elements()
    {
        var b = Do(ResetRemoveMap.Empty, map => map.Add(A, "0", "X"));
        var a = Do(b, map => map.RemoveField(FieldType.Set, "X"));
        a = Do(a, map => map.Add(A, "2", "X"));
        Assert.Equal(["2"], a.Merge(b).Elements("X"));
    }

    [Fact]
    public void A_map_field_that_both_of_its_writers_removed_stays_removed()
    {
        var a = Do(ResetRemoveMap.Empty, map => map.Set(A, "Z", "X"));
        var a2 = Do(a, map => map.RemoveField(FieldType.Register, "X"));
        var b = Do(ResetRemoveMap.Empty, map => map.Set(B, "Z", "X"));
        var a3 = b.Merge(a2);
        var b2 = Do(b, map => map.RemoveField(FieldType.Register, "X"));
        Assert.Empty(a3.Merge(a).Merge(b2).Fields());
    }

    [Fact]
    public void Removing_a_map_field_removes_only_the_observed_elements()
    {
        var a1 = Do(ResetRemoveMap.Empty, map => map.Add(A, "0", "X"));
        var a2 = Do(a1, map => map.RemoveField(FieldType.Set, "X"));
        var b2 = Do(a1, map => map.Add(B, "1", "X"));
        var a3 = a2.Merge(b2);
        Assert.Equal(["1"], a3.Elements("X"));
        var b3 = Do(b2, map => map.Add(B, "2", "X"));
        Assert.Equal(["1", "2"], a3.Merge(b3).Merge(b3).Elements("X"));
    }

    [Fact]
    public void A_flag_that_both_of_its_writers_disabled_stays_disabled()
    {
        var a = EnableWinsFlag.Empty.Enable(A);
        var b = EnableWinsFlag.Empty.Enable(B);
        var a3 = a.Merge(a.Disable()).Merge(b);
        var b2 = b.Merge(b.Disable());
        Assert.False(a.Merge(a3).Merge(b2).Value);
    }

    [Fact]
    public void Enabling_a_flag_wins_over_a_concurrent_disable()
    {
        var f1 = EnableWinsFlag.Empty.Enable(A);
        var f2 = f1.Merge(f1.Disable());
        var f3 = f1.Merge(f1.Enable(B));
        Assert.True(f1.Merge(f3).Value);
        Assert.False(f1.Merge(f2).Value);
        Assert.True(f2.Merge(f3).Value);
    }

    [Fact]
    public void A_map_converges_after_a_partition()
    {
        var both = Do(Do(ResetRemoveMap.Empty, map => map.Increment(A, 10, "followers")), map => map.Add(A, "Russell", "friends"));
        var a = Do(Do(both, map => map.Add(A, "Sam", "friends")), map => map.Enable(A, "verified"));
        var b = Do(Do(both, map => map.RemoveField(FieldType.Set, "friends")), map => map.Set(B, "foo@bar.com", "emails", "home"));
        var healed = a.Merge(b);
        Assert.Equal(10, healed.Count("followers"));
        Assert.Equal(["Sam"], healed.Elements("friends"));
        Assert.True(healed.IsEnabled("verified"));
        Assert.Equal(["foo@bar.com"], healed.Values("emails", "home"));
    }

    [Fact]
    public void A_counter_and_a_set_converge_after_a_partition()
    {
        var five = ResettableCounter.Empty.Increment(A, 5);
        Assert.Equal(-3, five.Merge(five.Decrement(A, 10)).Merge(five.Merge(five.Increment(B, 2))).Value);

        var riak = AddWinsSet.Empty.Add(A, "Riak");
        var a = riak.Merge(riak.Add(A, "Voldemort"));
        a = a.Merge(a.Add(A, "Cassandra"));
        var b = riak.Merge(riak.Add(B, "Couchbase"));
        Assert.Equal(["Cassandra", "Couchbase", "Riak", "Voldemort"], a.Merge(b).Elements, StringComparer.Ordinal);
    }

    /// <summary>A removal can arrive before the addition that it removes. It takes effect once that addition arrives.</summary>
    [Fact]
    public void Removals_ThatComeBeforeTheAdds_AreDeferred()
    {
        var both = new[] { "a", "b" }.Aggregate(AddWinsSet.Empty, (set, element) => set.Merge(set.Add(A, element)));
        var ahead = new[] { "c", "d", "e" }.Aggregate(both, (set, element) => set.Merge(set.Add(A, element)));
        var behind = both.Merge(ahead.Remove("d"));
        Assert.Equal(["a", "b"], behind.Elements, StringComparer.Ordinal);
        Assert.Equal(["a", "b", "c", "e"], behind.Merge(ahead).Elements, StringComparer.Ordinal);

        var map = new[] { "a", "b" }.Aggregate(ResetRemoveMap.Empty, (state, element) => Do(state, m => m.Add(A, element, "set1")));
        var mapAhead = new[] { "c", "d", "e" }.Aggregate(map, (state, element) => Do(state, m => m.Add(A, element, "set1")));
        mapAhead = Do(mapAhead, m => m.Add(A, "x", "set3"));
        var mapBehind = map.Merge(mapAhead.Remove("e", "set1")).Merge(mapAhead.RemoveField(FieldType.Set, "set3"));
        Assert.Equal(["a", "b"], mapBehind.Elements("set1"));
        var healed = mapBehind.Merge(mapAhead);
        Assert.Equal(["a", "b", "c", "d"], healed.Elements("set1"));
        Assert.Single(healed.Fields());
    }

    private static ResetRemoveMap Do(ResetRemoveMap map, Func<ResetRemoveMap, ResetRemoveMap> change) => map.Merge(change(map));
}
