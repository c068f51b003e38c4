using System.Collections.Immutable;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Causal;

/// <summary>A map from keys to dot stores. A key is present while its store is not empty.</summary>
/// <typeparam name="TKey">The keys.</typeparam>
/// <typeparam name="TStore">The stores.</typeparam>
public sealed class DotMap<TKey, TStore> : IDotStore<DotMap<TKey, TStore>>
    where TKey : struct, ICrdtValue<TKey>
    where TStore : class, IDotStore<TStore>
{
    /// <summary>The cost of one dot lookup, measured in keys scanned.</summary>
    private const int KeysPerLookUp = 16;

    private static readonly Comparer<Entry> ByKey = Comparer<Entry>.Create(static (left, right) => left.Key.CompareTo(right.Key));

    /// <summary>
    /// Sorted by key. Like a sorted dictionary this is a balanced tree, but it can be built from sorted entries without searching.
    /// </summary>
    private readonly ImmutableList<Entry> _stores;

    /// <summary>
    /// An index from dots to the keys that may hold them. Built when a delta first replaces or removes a dot, then maintained
    /// incrementally.
    /// </summary>
    private ImmutableDictionary<Dot, TKey[]>? _keysOf;

    private DotMap(ImmutableList<Entry> stores) => _stores = stores;

    /// <inheritdoc/>
    public static DotMap<TKey, TStore> Empty { get; } = new([]);

    /// <inheritdoc/>
    public bool IsEmpty => _stores.IsEmpty;

    /// <inheritdoc/>
    public IEnumerable<Dot> Dots => _stores.SelectMany(entry => entry.Store.Dots);

    /// <summary>The sorted keys.</summary>
    public IEnumerable<TKey> Keys => _stores.Select(entry => entry.Key);

    /// <summary>The store of a key, or an empty store if the key is absent.</summary>
    public TStore this[TKey key] => PlaceOf(key) is >= 0 and var place ? _stores[place].Store : TStore.Empty;

    /// <summary>Sets a key's store. An empty store removes the key.</summary>
    public DotMap<TKey, TStore> With(TKey key, TStore store) => (PlaceOf(key), store.IsEmpty) switch
    {
        ( < 0, true) => this,
        ( < 0 and var place, false) => new(_stores.Insert(~place, new Entry(key, store))),
        (var place, true) => new(_stores.RemoveAt(place)),
        (var place, false) => new(_stores.SetItem(place, new Entry(key, store))),
    };

    /// <summary>Whether a key is present.</summary>
    public bool Contains(TKey key) => PlaceOf(key) >= 0;

    /// <inheritdoc/>
    public DotMap<TKey, TStore> Join(CausalContext context, DotMap<TKey, TStore> other, CausalContext otherContext)
    {
        var (result, none) = (this, TStore.Empty);
        var isDisjoint = context.IsDisjointFrom(otherContext);
        if ((!isDisjoint || _keysOf is not null) && otherContext.EventsUpTo(_stores.Count / KeysPerLookUp) is { } events)
        {
            // A delta affects only its own keys and those holding a dot in its context. Such a dot survives only if the delta also stores
            // it.
            var keysOf = _keysOf ??= ImmutableDictionary.CreateRange(KeysOfEvents());
            foreach (var key in other.Keys.Union(events.SelectMany(dot => keysOf.GetValueOrDefault(dot, []))))
                JoinAt(key, this[key], other[key]);
            if (!ReferenceEquals(result, this))
                result._keysOf = keysOf.RemoveRange(events).SetItems(other.KeysOfEvents());
            return result;
        }

        // Join only the other side's keys. With disjoint contexts, it cannot remove anything from the rest.
        if (isDisjoint)
        {
            foreach (var (key, store) in other._stores)
                JoinAt(key, this[key], store);
            return result;
        }

        // Anti-entropy sends full states that differ in few keys, so scan both in order and search only for the keys that change.
        using var theirs = other._stores.GetEnumerator();
        var hasTheirs = theirs.MoveNext();
        foreach (var (key, store) in _stores)
        {
            var there = none;
            for (; hasTheirs && theirs.Current is var next && next.Key.CompareTo(key) is <= 0 and var order; hasTheirs = theirs.MoveNext())
            {
                if (order == 0)
                    there = next.Store;
                else
                    JoinAt(next.Key, none, next.Store);
            }

            JoinAt(key, store, there);
        }

        for (; hasTheirs; hasTheirs = theirs.MoveNext())
            JoinAt(theirs.Current.Key, none, theirs.Current.Store);
        return result;

        void JoinAt(TKey key, TStore here, TStore there)
        {
            var joined = here.Join(context, there, otherContext);
            if (!ReferenceEquals(joined, here))
                result = result.With(key, joined);
        }
    }

    /// <inheritdoc/>
    public DotMap<TKey, TStore> Rename(Func<Dot, Dot?> name) =>
        new([.. _stores.Select(entry => entry with { Store = entry.Store.Rename(name) }).Where(entry => !entry.Store.IsEmpty)]);

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Unsigned((ulong)_stores.Count);
        foreach (var (key, store) in _stores)
        {
            key.Write(writer);
            store.Write(writer);
        }
    }

    /// <inheritdoc/>
    public static DotMap<TKey, TStore> Read(ref CrdtReader reader)
    {
        var count = reader.Count("keys");
        List<Entry> stores = [];
        for (var i = 0; i < count; i++)
        {
            var key = TKey.Read(ref reader);
            if (i > 0)
                CrdtReader.RequireOrder(stores[^1].Key, key, "keys");
            var store = TStore.Read(ref reader);
            if (store.IsEmpty)
                throw new FormatException($"key {key}: without events");
            stores.Add(new Entry(key, store));
        }

        return new DotMap<TKey, TStore>(ImmutableList.CreateRange(stores));
    }

    private IEnumerable<KeyValuePair<Dot, TKey[]>> KeysOfEvents() => _stores
        .SelectMany(entry => entry.Store.Dots, (entry, dot) => (Dot: dot, entry.Key))
        .GroupBy(one => one.Dot, one => one.Key, (dot, keys) => KeyValuePair.Create(dot, keys.ToArray()));

    /// <summary>The index of a key, or the bitwise complement of its insertion point.</summary>
    private int PlaceOf(TKey key) => _stores.BinarySearch(new Entry(key, TStore.Empty), ByKey);

    private readonly record struct Entry(TKey Key, TStore Store);
}
