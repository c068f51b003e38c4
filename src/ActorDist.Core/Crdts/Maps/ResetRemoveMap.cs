using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Causal;

namespace ActorDist.Core.Crdts.Maps;

/// <summary>
/// A map of CRDT fields, which may be nested maps. As in Riak, removing a field cancels its observed updates and keeps concurrent ones. An
/// empty field is absent.
/// </summary>
/// <remarks>
/// A counter field keeps one dot per origin, holding that origin's total since it last saw a remove. If the origin increments concurrently
/// with a remove, its whole total survives, as in Riak. <see cref="Counters.ResettableCounter"/> avoids this anomaly but cannot be nested
/// in a map.
/// </remarks>
public sealed class ResetRemoveMap : CausalCrdt<ResetRemoveMap, DotMap<MapField, FieldStore>>, ICrdt<ResetRemoveMap>
{
    private ResetRemoveMap(CausalState<DotMap<MapField, FieldStore>> state)
        : base(state)
    {
    }

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.ResetRemoveMap;

    /// <inheritdoc/>
    public static ResetRemoveMap Empty { get; } = new(CausalState<DotMap<MapField, FieldStore>>.Empty);

    /// <summary>The elements of a set field. Empty if the field is absent.</summary>
    public IReadOnlyList<string> Elements(params ReadOnlySpan<string> path) =>
        [.. Find(FieldType.Set, path).Set.Keys.Select(key => key.Text)];

    /// <summary>The sorted, distinct values of a register field. Empty if the field is absent.</summary>
    public IReadOnlyList<string> Values(params ReadOnlySpan<string> path) =>
        [.. Find(FieldType.Register, path).Register.Values.Values.Distinct().Order().Select(value => value.Text)];

    /// <summary>Whether a flag field is on. False if the field is absent.</summary>
    public bool IsEnabled(params ReadOnlySpan<string> path) => !Find(FieldType.Flag, path).Flag.IsEmpty;

    /// <summary>The value of a counter field, or 0 if the field is absent.</summary>
    public long Count(params ReadOnlySpan<string> path) =>
        Find(FieldType.Counter, path).Counter.Values.Values.Sum(amount => amount.Value);

    /// <summary>The sorted fields of the map at a path. An empty path selects this map.</summary>
    public IReadOnlyList<MapField> Fields(params ReadOnlySpan<string> path) =>
        [.. (path.IsEmpty ? Store : Find(FieldType.Map, path).Map).Keys];

    /// <summary>Adds an element to the set field at a path of nested field names.</summary>
    /// <returns>The delta.</returns>
    public ResetRemoveMap Add(Origin origin, string element, params ReadOnlySpan<string> path)
    {
        var key = new Element(element);
        var put = DotMap<Element, DotSet>.Empty.With(key, DotSet.Of(Context.Next(origin)));
        return Put(FieldType.Set, path, FieldStore.Of(put), Find(FieldType.Set, path).Set[key].Dots);
    }

    /// <summary>Removes an element from a set field. Concurrent adds survive.</summary>
    /// <returns>The delta.</returns>
    public ResetRemoveMap Remove(string element, params ReadOnlySpan<string> path) =>
        Delta(DotMap<MapField, FieldStore>.Empty, Find(FieldType.Set, path).Set[new Element(element)].Dots);

    /// <summary>Writes a register.</summary>
    /// <returns>The delta.</returns>
    public ResetRemoveMap Set(Origin origin, string value, params ReadOnlySpan<string> path) => Put(
        FieldType.Register,
        path,
        FieldStore.Of(DotFun<Element>.Of(Context.Next(origin), new Element(value))),
        Find(FieldType.Register, path).Dots);

    /// <summary>Turns a flag on.</summary>
    /// <returns>The delta.</returns>
    public ResetRemoveMap Enable(Origin origin, params ReadOnlySpan<string> path) =>
        Put(FieldType.Flag, path, FieldStore.Of(DotSet.Of(Context.Next(origin))), Find(FieldType.Flag, path).Dots);

    /// <summary>Turns a flag field off. Concurrent enables survive.</summary>
    /// <returns>The delta.</returns>
    public ResetRemoveMap Disable(params ReadOnlySpan<string> path) =>
        Delta(DotMap<MapField, FieldStore>.Empty, Find(FieldType.Flag, path).Dots);

    /// <summary>Adds to a counter.</summary>
    /// <returns>The delta.</returns>
    /// <exception cref="OverflowException">The origin's total would exceed 64 bits.</exception>
    public ResetRemoveMap Increment(Origin origin, long by, params ReadOnlySpan<string> path)
    {
        var own = Find(FieldType.Counter, path).Counter.Values.Where(pair => pair.Key.Origin == origin).ToArray();
        var total = new Amount(checked(own.Sum(pair => pair.Value.Value) + by));
        return Put(
            FieldType.Counter, path, FieldStore.Of(DotFun<Amount>.Of(Context.Next(origin), total)), own.Select(pair => pair.Key));
    }

    /// <summary>Removes a field, including all nested updates that this replica has observed.</summary>
    /// <param name="type">Its type.</param>
    /// <param name="path">The names of the maps and of the field.</param>
    /// <returns>The delta.</returns>
    public ResetRemoveMap RemoveField(FieldType type, params ReadOnlySpan<string> path) =>
        Delta(DotMap<MapField, FieldStore>.Empty, Find(type, path).Dots);

    /// <inheritdoc/>
    public static ResetRemoveMap Read(ref CrdtReader reader)
    {
        var state = CausalState<DotMap<MapField, FieldStore>>.Read(ref reader);
        RequireTypes(state.Store);
        return new ResetRemoveMap(state);
    }

    /// <summary>
    /// Merges, and also removes outdated counter totals. An increment's delta names only the total before it, so a replica that missed
    /// that one would count an older total too. The origin has already removed it, so this only anticipates the next gossip.
    /// </summary>
    internal ResetRemoveMap MergeTotals(ResetRemoveMap other)
    {
        var outdated = OutdatedTotals(Store, other.Store).Where(dot => !Context.Contains(dot) || !other.Context.Contains(dot)).ToList();
        return outdated.Count == 0 ? Merge(other) : Merge(other).Merge(Delta(DotMap<MapField, FieldStore>.Empty, outdated));
    }

    private protected override ResetRemoveMap From(CausalState<DotMap<MapField, FieldStore>> state) => new(state);

    private static IEnumerable<Dot> OutdatedTotals(DotMap<MapField, FieldStore> left, DotMap<MapField, FieldStore> right)
    {
        return right.Keys.Where(field => field.Type is FieldType.Map or FieldType.Counter).SelectMany(field => field.Type == FieldType.Map
            ? OutdatedTotals(left[field].Map, right[field].Map)
            : Older(left[field].Counter, right[field].Counter).Concat(Older(right[field].Counter, left[field].Counter)));

        // Pruning can leave an origin several valid totals, but those always arrive together.
        static IEnumerable<Dot> Older(DotFun<Amount> totals, DotFun<Amount> others) => totals.Dots.Where(dot =>
            !others.Values.ContainsKey(dot) && others.Dots.Any(other => other.Origin == dot.Origin && other.Counter > dot.Counter));
    }

    private static void RequireTypes(DotMap<MapField, FieldStore> map)
    {
        foreach (var field in map.Keys)
        {
            if (map[field].Type != field.Type)
                throw new FormatException($"field {field}: holds a {map[field].Type}");
            RequireTypes(map[field].Map);
        }
    }

    private FieldStore Find(FieldType type, ReadOnlySpan<string> path)
    {
        RequirePath(path);
        var map = Store;
        foreach (var name in path[..^1])
            map = map[new MapField(name, FieldType.Map)].Map;
        return map[new MapField(path[^1], type)];
    }

    private ResetRemoveMap Put(FieldType type, ReadOnlySpan<string> path, FieldStore put, IEnumerable<Dot> seen)
    {
        RequirePath(path);
        var map = DotMap<MapField, FieldStore>.Empty.With(new MapField(path[^1], type), put);
        for (var i = path.Length - 2; i >= 0; i--)
            map = DotMap<MapField, FieldStore>.Empty.With(new MapField(path[i], FieldType.Map), FieldStore.Of(map));
        return Delta(map, seen);
    }

    private static void RequirePath(ReadOnlySpan<string> path)
    {
        if (path.IsEmpty || path.Length > CrdtReader.MaxDepth)
            throw new ArgumentException($"path of {path.Length} names; from 1 to {CrdtReader.MaxDepth} are allowed", nameof(path));
    }
}
