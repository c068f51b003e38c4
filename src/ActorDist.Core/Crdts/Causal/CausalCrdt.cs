using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Causal;

/// <summary>The base class of CRDTs whose state is a dot store and a causal context.</summary>
/// <typeparam name="TSelf">The type itself.</typeparam>
/// <typeparam name="TStore">Its store.</typeparam>
public abstract class CausalCrdt<TSelf, TStore>
    where TSelf : CausalCrdt<TSelf, TStore>
    where TStore : class, IDotStore<TStore>
{
    private protected CausalCrdt(CausalState<TStore> state) => State = state;

    /// <summary>The observed events.</summary>
    public CausalContext Context => State.Context;

    /// <summary>The live content, tagged with its dots.</summary>
    public TStore Store => State.Store;

    private protected CausalState<TStore> State { get; }

    /// <summary>The least upper bound of two states.</summary>
    public TSelf Merge(TSelf other) => State.Merge(other.State) is var merged && ReferenceEquals(merged, State) ? (TSelf)this : From(merged);

    /// <summary>A cheap inequality test that compares only the causal contexts.</summary>
    public bool DiffersAtSight(TSelf other) => Context.DiffersAtSight(other.Context);

    /// <summary>Prunes a removed origin. See <see cref="ICrdt{TSelf}.Prune"/>.</summary>
    public TSelf Prune(Origin removed, Origin? collapseInto) => From(State.Prune(removed, collapseInto));

    /// <summary>Writes its binary form.</summary>
    public void Write(CrdtWriter writer) => State.Write(writer);

    private protected abstract TSelf From(CausalState<TStore> state);

    private protected TSelf Delta(TStore store, IEnumerable<Dot> seen) => From(CausalState<TStore>.Delta(store, seen));
}
