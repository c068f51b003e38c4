using System.Globalization;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Causal;
using ActorDist.Core.Crdts.Sets;
using ActorDist.Core.Tests.Crdts.Laws;
using Xunit;

namespace ActorDist.Core.Tests.Crdts;

/// <summary>Checks the result and the cost of merging deltas into a large dot store, and the overlap of causal contexts.</summary>
public sealed class DotMapTests
{
    [Fact]
    public void Merging_one_addition_into_a_large_set_allocates_little()
    {
        var set = AddWinsSet.Empty;
        for (var i = 0; i < 4000; i++)
            set = set.Merge(set.Add(LawSuite.OriginOf(0), i.ToString(CultureInfo.InvariantCulture)));
        var delta = set.Add(LawSuite.OriginOf(1), "one more");
        Assert.True(set.Merge(delta).Contains("one more"));

        var before = GC.GetAllocatedBytesForCurrentThread();
        var merged = set.Merge(delta);
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal(4001, merged.Elements.Count());
        // The merge copies one path of the tree. One object for each of the 4000 elements would take over 90 KiB.
        Assert.InRange(allocated, 1, 16 * 1024);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Merging_reordered_and_duplicated_deltas_equals_merging_full_states(int seed)
    {
        var chance = new Random(seed);
        AddWinsSet[] replicas = [AddWinsSet.Empty, AddWinsSet.Empty];
        HashSet<Core.Clocks.Dot> alive = [];
        List<AddWinsSet> deltas = [];
        while (deltas.Count < 2000)
        {
            var (at, element) = (chance.Next(2), chance.Next(300).ToString(CultureInfo.InvariantCulture));
            var delta = chance.Next(4) == 0 ? replicas[at].Remove(element) : replicas[at].Add(LawSuite.OriginOf(at), element);
            alive.RemoveWhere(delta.Context.Contains);
            alive.UnionWith(delta.Store.Dots);
            deltas.Add(delta);
            replicas[at] = replicas[at].Merge(delta).Merge(chance.Next(200) == 0 ? replicas[1 - at] : deltas[chance.Next(deltas.Count)]);
        }

        var byDeltas = deltas.Concat(deltas).OrderBy(_ => chance.Next()).Aggregate((sum, delta) => sum.Merge(delta));

        Assert.Equal(alive.Order(), byDeltas.Store.Dots.Order());
        Assert.Equal(CrdtEncoding.Encode(replicas[0].Merge(replicas[1])), CrdtEncoding.Encode(byDeltas));
    }

    [Fact]
    public void Merging_one_removal_into_a_large_set_allocates_little()
    {
        // Merging a DotFun allocates, so every key that the merge visits shows in the allocated bytes.
        Core.Clocks.Dot[] dots = [.. Enumerable.Range(1, 4000).Select(i => new Core.Clocks.Dot(LawSuite.OriginOf(0), (ulong)i))];
        var none = DotMap<Element, DotFun<Element>>.Empty;
        var map = dots.Aggregate(none, (sum, dot) => sum.With(new Element(dot.ToString()), DotFun<Element>.Of(dot, new Element("value"))));
        var context = CausalContext.Of(dots);
        map = map.Join(context, none, CausalContext.Of([dots[7]]));

        var before = GC.GetAllocatedBytesForCurrentThread();
        var joined = map.Join(context, none, CausalContext.Of([dots[8]]));
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal(dots[7..9], dots.Except(joined.Dots));
        Assert.InRange(allocated, 1, 16 * 1024);
    }

    [Fact]
    public void Merging_full_states_interleaves_their_keys_and_returns_the_same_instance_if_nothing_is_new()
    {
        var shared = Added(AddWinsSet.Empty, 0, "c", "f", "h");
        var here = Added(shared.Merge(shared.Remove("h")), 0, "g");
        var there = Added(shared.Merge(shared.Remove("c")), 1, "a", "b", "d", "e", "y", "z");

        var merged = here.Merge(there);

        Assert.Equal("abdefgyz", string.Concat(merged.Elements));
        Assert.Equal("abdefgyz", string.Concat(there.Merge(here).Elements));
        Assert.Same(merged, merged.Merge(there));

        static AddWinsSet Added(AddWinsSet set, int by, params string[] elements) =>
            elements.Aggregate(set, (sum, element) => sum.Merge(sum.Add(LawSuite.OriginOf(by), element)));
    }

    [Fact]
    public void Adding_an_element_again_replaces_its_dot_and_keeps_the_other_elements()
    {
        var one = AddWinsSet.Empty.Add(LawSuite.OriginOf(0), "a");
        var two = one.Merge(one.Add(LawSuite.OriginOf(0), "b"));
        var again = two.Merge(two.Add(LawSuite.OriginOf(1), "a"));

        Assert.Equal("a b", string.Join(' ', again.Elements));
        Assert.Equal(LawSuite.OriginOf(1), Assert.Single(again.Store[new("a")].Dots).Origin);
        Assert.Equal("b", Assert.Single(again.Merge(again.Remove("a")).Elements));
    }

    [Fact]
    public void Causal_contexts_are_disjoint_if_they_share_no_dot()
    {
        var first = new Core.Clocks.Dot(LawSuite.OriginOf(0), 1);
        var second = new Core.Clocks.Dot(LawSuite.OriginOf(0), 2);
        var third = new Core.Clocks.Dot(LawSuite.OriginOf(0), 3);
        Check(disjoint: true, [], [first]);
        Check(disjoint: true, [first], [second]);
        Check(disjoint: true, [second], [third]);
        Check(disjoint: true, [first], [new Core.Clocks.Dot(LawSuite.OriginOf(1), 1)]);
        Check(disjoint: false, [first], [first]);
        Check(disjoint: false, [first, second], [second]);
        Check(disjoint: false, [second], [second, third]);
        Check(disjoint: false, [first], [first, second, third]);
    }

    private static void Check(bool disjoint, Core.Clocks.Dot[] left, Core.Clocks.Dot[] right)
    {
        Assert.Equal(disjoint, CausalContext.Of(left).IsDisjointFrom(CausalContext.Of(right)));
        Assert.Equal(disjoint, CausalContext.Of(right).IsDisjointFrom(CausalContext.Of(left)));
    }
}
