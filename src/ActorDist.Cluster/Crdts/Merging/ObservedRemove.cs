using System.Collections.Immutable;
using ActorDist.Cluster.AkkaBindings;
using Akka.Cluster;
using Akka.DistributedData;
using CounterMap = Akka.DistributedData.PNCounterDictionary<string>;
using LwwMap = Akka.DistributedData.LWWDictionary<string, string>;
using Multimap = Akka.DistributedData.ORMultiValueDictionary<string, string>;

namespace ActorDist.Cluster.Crdts.Merging;

/// <summary>
/// Merges Akka's set and maps by one rule: if a replica has seen an update and no longer holds it, the update was removed. Akka applies
/// that rule to a map's keys but not to its values, so a key that is created again gets its old value back.
/// </summary>
internal static class ObservedRemove
{
    public static bool Covers(IReplicatedData state) => state is ORSet<string> or LwwMap or CounterMap or Multimap;

    public static IReplicatedData Merge(IReplicatedData left, IReplicatedData right) => (left, right) switch
    {
        (ORSet<string> one, ORSet<string> other) => MergeSets(one, one.Context(), other, other.Context()),
        (LwwMap one, LwwMap other) => new LwwMap(MergeMaps(one.Map(), other.Map(), MergeRegisters)),
        (CounterMap one, CounterMap other) => new CounterMap(MergeMaps(one.Map(), other.Map(), MergeCounters)),
        (Multimap one, Multimap other) => AkkaCollections.Multimap(MergeMaps(one.Map(), other.Map(), MergeElements)),
        _ => throw new ArgumentException($"Cannot merge {right.GetType().Name} into {left.GetType().Name}.", nameof(right)),
    };

    /// <summary>Moves a removed node's updates to another node.</summary>
    public static IReplicatedData Prune(IReplicatedData state, UniqueAddress removed, UniqueAddress heir) => state switch
    {
        CounterMap map => new CounterMap(PruneMap(map.Map(), removed, heir)),
        Multimap map => AkkaCollections.Multimap(PruneMap(map.Map(), removed, heir)),
        _ => ((IRemovedNodePruning)state).Prune(removed, heir),
    };

    /// <summary>Changes a counter. The key keeps one dot per node, which acts as the version of that node's count.</summary>
    public static CounterMap Count(CounterMap map, UniqueAddress node, string key, Func<PNCounter, PNCounter> change) =>
        new(Put(map.Map(), node, key, change(map.Map().Entries.GetValueOrDefault(key, PNCounter.Empty)).ResetDelta()));

    /// <summary>Adds an element. Akka draws all dots from one counter, so the key's later dot also covers the element's.</summary>
    public static Multimap Add(Multimap map, UniqueAddress node, string key, string element) => AkkaCollections.Multimap(
        Put(map.Map(), node, key, map.Map().Entries.GetValueOrDefault(key, ORSet<string>.Empty).Add(node, element).ResetDelta()));

    private static ORDictionary<string, T> Put<T>(ORDictionary<string, T> map, UniqueAddress node, string key, T value)
        where T : IReplicatedData<T>
    {
        var context = map.KeySet().Context().Increment(node);
        var dots = DotsOf(map.KeySet(), key).Merge(VersionVector.Create(node, context.VersionAt(node)));
        return new(new ORSet<string>(map.KeySet().Dots().SetItem(key, dots), context), map.Entries.SetItem(key, value));
    }

    private static ORDictionary<string, T> PruneMap<T>(ORDictionary<string, T> map, UniqueAddress removed, UniqueAddress heir)
        where T : IReplicatedData<T>, IRemovedNodePruning<T> => map.Entries
        .Where(entry => entry.Value.NeedPruningFrom(removed) || DotsOf(map.KeySet(), entry.Key).Contains(removed))
        .Aggregate(map, (pruned, entry) => Put(pruned, heir, entry.Key, entry.Value.Prune(removed, heir)))
        .PruningCleanup(removed);

    private static ORSet<string> MergeSets(ORSet<string> left, VersionVector leftSeen, ORSet<string> right, VersionVector rightSeen)
    {
        var merged = left.Dots().ToBuilder();
        foreach (var (element, dots) in left.Dots())
        {
            if (!ReferenceEquals(dots, right.Dots().GetValueOrDefault(element)))
                MergeDots(element, dots, DotsOf(right, element));
        }

        foreach (var (element, dots) in right.Dots().Where(entry => !left.Contains(entry.Key)))
            MergeDots(element, VersionVector.Empty, dots);
        return new ORSet<string>(merged.ToImmutable(), left.Context().Merge(right.Context()));

        void MergeDots(string element, VersionVector one, VersionVector other)
        {
            // Keep an element that both sides hold without dots. It was not removed: its pruning marker arrived before the replacement dot.
            if (one.IsEmpty && other.IsEmpty && left.Contains(element) && right.Contains(element))
                return;
            var dots = Surviving(one, other, rightSeen).Merge(Surviving(other, one, leftSeen));
            if (dots.IsEmpty)
                merged.Remove(element);
            else
                merged[element] = dots;
        }
    }

    /// <summary>The dots that the other replica holds too, or has not seen.</summary>
    private static VersionVector Surviving(VersionVector dots, VersionVector held, VersionVector seen) =>
        Filter(dots, (node, version) => version == held.VersionAt(node) || version > seen.VersionAt(node));

    private static ORDictionary<string, T> MergeMaps<T>(
        ORDictionary<string, T> left, ORDictionary<string, T> right, Func<Side<T>, Side<T>, T?> mergeValues)
        where T : class, IReplicatedData<T>
    {
        var keys = MergeSets(left.KeySet(), left.KeySet().Context(), right.KeySet(), right.KeySet().Context());
        var (dots, values) = (keys.Dots().ToBuilder(), ImmutableDictionary.CreateBuilder<string, T>(StringComparer.Ordinal));
        foreach (var key in keys)
        {
            var (one, other) = (new Side<T>(key, left, right.KeySet()), new Side<T>(key, right, left.KeySet()));
            if ((ReferenceEquals(one.Value, other.Value) ? one.Value : mergeValues(one, other)) is { } value)
                values[key] = value;
            else
                dots.Remove(key);
        }

        return new(new ORSet<string>(dots.ToImmutable(), keys.Context()), values.ToImmutable());
    }

    private static LWWRegister<string>? MergeRegisters(Side<LWWRegister<string>> left, Side<LWWRegister<string>> right) =>
        new[] { left, right }.Where(side => side.Value is not null)
            .OrderByDescending(side => (!side.Alive.IsEmpty, side.Alive.Contains(side.Value!.UpdatedBy), side.Value.Timestamp))
            .ThenBy(side => side.Value!.UpdatedBy)
            .ThenBy(side => side.Value!.Value, StringComparer.Ordinal)
            .First().Value;

    private static PNCounter MergeCounters(Side<PNCounter> left, Side<PNCounter> right)
    {
        return Kept(left, right).Merge(Kept(right, left));

        static PNCounter Kept(Side<PNCounter> side, Side<PNCounter> other) => side.Value is not { } counter ? PNCounter.Empty
            : counter.ModifiedByNodes.Where(node => other.HasNewsOf(node) || WasRemoved(node, side, other))
                .Aggregate(counter, (kept, node) => kept.PruningCleanup(node));

        static bool WasRemoved(UniqueAddress node, Side<PNCounter> side, Side<PNCounter> other) =>
            other.Value?.NeedPruningFrom(node) != true && (side.Dots.Contains(node) ? !side.HasNewsOf(node) : side.IsKnownToOther(node));
    }

    private static ORSet<string>? MergeElements(Side<ORSet<string>> left, Side<ORSet<string>> right)
    {
        var (one, other) = (left.Value ?? ORSet<string>.Empty, right.Value ?? ORSet<string>.Empty);
        var leftSeen = left.Context.Merge(one.Context()).Merge(Filter(other.Context(), (node, _) => right.IsKnownToOther(node)));
        var rightSeen = right.Context.Merge(other.Context()).Merge(Filter(one.Context(), (node, _) => left.IsKnownToOther(node)));
        return MergeSets(one, leftSeen, other, rightSeen) is { IsEmpty: false } merged ? merged : null;
    }

    private static VersionVector DotsOf(ORSet<string> set, string element) => set.Dots().GetValueOrDefault(element, VersionVector.Empty);

    private static VersionVector Filter(VersionVector dots, Func<UniqueAddress, long, bool> keep)
    {
        using var each = dots.VersionEnumerator;
        while (each.MoveNext())
        {
            if (!keep(each.Current.Key, each.Current.Value))
                dots = dots.PruningCleanup(each.Current.Key);
        }

        return dots;
    }

    /// <summary>One replica's entry for a key, compared with the other replica's keys.</summary>
    private sealed class Side<T>(string key, ORDictionary<string, T> map, ORSet<string> other)
        where T : class, IReplicatedData<T>
    {
        public T? Value { get; } = map.Entries.GetValueOrDefault(key);

        public VersionVector Context => map.KeySet().Context();

        public VersionVector Dots => DotsOf(map.KeySet(), key);

        public VersionVector Alive => Surviving(Dots, DotsOf(other, key), other.Context());

        public bool HasNewsOf(UniqueAddress node) => Dots.VersionAt(node) > other.Context().VersionAt(node);

        /// <summary>
        /// Whether the other replica has seen this whole entry. Needed for values from 0.1.868 and earlier, which have no dot of their own.
        /// </summary>
        public bool IsKnownToOther(UniqueAddress node) => Alive.IsEmpty && other.Context().VersionAt(node) >= Context.VersionAt(node);
    }
}
