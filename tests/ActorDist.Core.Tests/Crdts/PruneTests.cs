using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Counters;
using ActorDist.Core.Crdts.Flags;
using ActorDist.Core.Crdts.Graphs;
using ActorDist.Core.Crdts.Maps;
using ActorDist.Core.Crdts.Registers;
using ActorDist.Core.Crdts.Sets;
using ActorDist.Core.Tests.Crdts.Laws;
using CsCheck;
using Xunit;

namespace ActorDist.Core.Tests.Crdts;

/// <summary>
/// Pruning a removed node keeps the CRDT's value, and leaves no entry of that node. One replica takes over the node's entries. The others
/// drop them, and regain the value by merging with that replica.
/// </summary>
public sealed class PruneTests
{
    private static readonly Origin Removed = LawSuite.OriginOf(0);
    private static readonly Origin Owner = LawSuite.OriginOf(1);
    private static readonly Origin Other = LawSuite.OriginOf(2);

    [Fact]
    public void Registers() => Keeps<MultiValueRegister>((state, origin, step) => state.Set(origin, step.X), state => string.Join(' ', state.Values));

    [Fact]
    public void Pruning_keeps_the_value_of_an_enable_wins_flag() => Keeps<EnableWinsFlag>(
        (state, origin, step) => step.Act % 2 == 0 ? state.Enable(origin) : state.Disable(), state => $"{state.Value}");

    [Fact]
    public void Pruning_keeps_the_value_of_a_disable_wins_flag() => Keeps<DisableWinsFlag>(
        (state, origin, step) => step.Act % 2 == 0 ? state.Enable(origin) : state.Disable(origin), state => $"{state.Value}");

    [Fact]
    public void Pruning_keeps_the_value_of_an_add_wins_set() => Keeps<AddWinsSet>(
        (state, origin, step) => step.Act % 2 == 0 ? state.Add(origin, step.X) : state.Remove(step.X), state => string.Join(' ', state.Elements));

    [Fact]
    public void Pruning_keeps_the_value_of_a_remove_wins_set() => Keeps<RemoveWinsSet>(
        (state, origin, step) => step.Act % 2 == 0 ? state.Add(origin, step.X) : state.Remove(origin, step.X),
        state => string.Join(' ', state.Elements));

    [Fact]
    public void Pruning_keeps_the_value_of_an_add_wins_graph() => Keeps<AddWinsGraph>(
        (state, origin, step) => step.Act % 2 == 0 ? state.AddEdge(origin, step.X, step.Y) : state.RemoveVertex(step.X),
        state => $"{string.Join(' ', state.Vertices)}; {string.Join(' ', state.Edges)}");

    [Fact]
    public void Pruning_keeps_the_value_of_a_map() => Keeps<ResetRemoveMap>(
        (state, origin, step) => (step.Act % 3) switch
        {
            0 => state.Increment(origin, step.B + 1, "m", "c"),
            1 => state.Add(origin, step.X, "m", "s"),
            _ => state.RemoveField(FieldType.Map, "m"),
        },
        state => $"{state.Count("m", "c")}; {string.Join(' ', state.Elements("m", "s"))}");

    [Fact]
    public void Pruning_keeps_the_value_of_a_resettable_counter() => Keeps<ResettableCounter>(
        (state, origin, step) => (step.Act % 3) switch
        {
            0 => state.Increment(origin, (ulong)step.A),
            1 => state.Decrement(origin, (ulong)step.B),
            _ => state.Reset(),
        },
        state => $"{state.Value}");

    [Fact]
    public void Pruning_a_bounded_counter_keeps_the_rights_of_the_remaining_nodes() => Keeps<BoundedCounter>(
        (state, origin, step) => (step.Act % 3) switch
        {
            0 => state.Increment(origin, (ulong)step.B),
            1 => state.Transfer(origin, LawSuite.OriginOf(step.A), (ulong)step.B),
            _ => state.Decrement(origin, (ulong)step.B),
        },
        state => $"{state.Value}; {state.Rights(Removed) + state.Rights(Owner)}; {state.Rights(Other)}");

    private static void Keeps<T>(Func<T, Origin, Step, T?> change, Func<T, string> view)
        where T : class, ICrdt<T> => Step.Scripts.Sample(script =>
    {
        var states = Enumerable.Repeat(T.Empty, Step.Replicas).ToArray();
        foreach (var step in script)
        {
            if (step.From is { } from)
                states[step.Replica] = states[step.Replica].Merge(states[from]);
            else if (change(states[step.Replica], LawSuite.OriginOf(step.Replica), step) is { } delta)
                states[step.Replica] = states[step.Replica].Merge(delta);
        }

        // Akka prunes only after every replica has all updates of the removed node.
        var all = states.Aggregate((left, right) => left.Merge(right));
        var collapsed = all.Prune(Removed, Owner);
        var forgotten = all.Prune(Removed, collapseInto: null);
        Assert.Equal(view(all), view(collapsed));
        Assert.Equal(CrdtEncoding.Encode(collapsed), CrdtEncoding.Encode(collapsed.Prune(Removed, collapseInto: null)));
        Assert.Equal(CrdtEncoding.Encode(collapsed), CrdtEncoding.Encode(CrdtEncoding.Decode<T>(CrdtEncoding.Encode(collapsed))));
        Assert.Equal(view(all), view(forgotten.Merge(collapsed)));
        Assert.Equal(view(all), view(collapsed.Merge(forgotten)));
    }, iter: 200);
}
