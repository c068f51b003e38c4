using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Causal;

/// <summary>A dot store and its causal context (Almeida, Shoker and Baquero 2018, section 7.3).</summary>
/// <typeparam name="TStore">The store.</typeparam>
internal sealed class CausalState<TStore>
    where TStore : class, IDotStore<TStore>
{
    private CausalState(TStore store, CausalContext context) => (Store, Context) = (store, context);

    /// <summary>The initial state.</summary>
    public static CausalState<TStore> Empty { get; } = new(TStore.Empty, CausalContext.Empty);

    /// <summary>The live content.</summary>
    public TStore Store { get; }

    /// <summary>The observed events.</summary>
    public CausalContext Context { get; }

    /// <summary>Creates a delta that adds the store's content and removes the seen dots.</summary>
    public static CausalState<TStore> Delta(TStore store, IEnumerable<Dot> seen) => new(store, CausalContext.Of(seen.Concat(store.Dots)));

    /// <summary>Joins two states. May return this instance if the other adds nothing.</summary>
    public CausalState<TStore> Merge(CausalState<TStore> other)
    {
        if (ReferenceEquals(this, other))
            return this;
        var (store, context) = (Store.Join(Context, other.Store, other.Context), Context.Merge(other.Context));

        // A context only grows, so it is unchanged if its clock and cloud size are unchanged.
        return ReferenceEquals(store, Store) && !context.DiffersAtSight(Context) ? this : new CausalState<TStore>(store, context);
    }

    /// <summary>
    /// Prunes a removed origin. Its live dots become the next dots of the target origin, in order, or are dropped if there is no target.
    /// </summary>
    public CausalState<TStore> Prune(Origin removed, Origin? collapseInto)
    {
        var context = Context.Without(removed);
        if (ReferenceEquals(context, Context))
            return this;
        Dictionary<Dot, Dot> names = [];
        if (collapseInto is { } into)
        {
            var next = Context.Next(into);
            foreach (var dot in Store.Dots.Where(dot => dot.Origin == removed).Distinct().Order())
            {
                names.Add(dot, next);
                next = next with { Counter = checked(next.Counter + 1) };
            }
        }

        var store = Store.Rename(dot => dot.Origin != removed ? dot : names.TryGetValue(dot, out var name) ? name : null);
        return new CausalState<TStore>(store, context.Merge(CausalContext.Of(names.Values)));
    }

    /// <summary>Writes its binary form.</summary>
    public void Write(CrdtWriter writer)
    {
        Context.Write(writer);
        Store.Write(writer);
    }

    /// <summary>Reads its binary form.</summary>
    /// <exception cref="FormatException">The data is malformed.</exception>
    public static CausalState<TStore> Read(ref CrdtReader reader)
    {
        var context = CausalContext.Read(ref reader);
        var store = TStore.Read(ref reader);
        foreach (var dot in store.Dots)
        {
            if (!context.Contains(dot))
                throw new FormatException($"dot {dot} is not in the context");
        }

        return new CausalState<TStore>(store, context);
    }
}
