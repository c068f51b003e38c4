using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Akka.DistributedData;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The internal parts of Akka's observed-remove set and maps, bound by name.</summary>
internal static class AkkaCollections
{
    /// <summary>For each element, the additions that keep it in the set.</summary>
    public static ImmutableDictionary<string, VersionVector> Dots(this ORSet<string> set) => Of<string>.ElementsMap(set);

    /// <summary>All additions that the set has seen, including removed ones.</summary>
    public static VersionVector Context(this ORSet<string> set) => Of<string>.VersionVector(set);

    public static ORSet<string> KeySet<T>(this ORDictionary<string, T> map)
        where T : IReplicatedData<T> => OfMap<string, T>.KeySet(map);

    public static ORDictionary<string, PNCounter> Map(this PNCounterDictionary<string> map) => Of<string>.Underlying(map);

    public static ORDictionary<string, LWWRegister<string>> Map(this LWWDictionary<string, string> map) =>
        Of<string, string>.Underlying(map);

    public static ORDictionary<string, ORSet<string>> Map(this ORMultiValueDictionary<string, string> map) =>
        Of<string, string>.Underlying(map);

    public static ORMultiValueDictionary<string, string> Multimap(ORDictionary<string, ORSet<string>> map) =>
        Of<string, string>.Multimap(map, withValueDeltas: false);

    /// <summary>Uses every binding once.</summary>
    public static void Probe()
    {
        var keys = Multimap(ORDictionary<string, ORSet<string>>.Empty).Map().KeySet();
        _ = (keys.Dots(), keys.Context(), PNCounterDictionary<string>.Empty.Map(), LWWDictionary<string, string>.Empty.Map());
    }

    // Holds the accessors for generic types. It is generic because an accessor needs the same type parameters as its target type.
    private static class Of<T>
        where T : notnull
    {
        [UnsafeAccessor(UnsafeAccessorKind.Field)]
        public static extern ref ImmutableDictionary<T, VersionVector> ElementsMap(ORSet<T> set);

        [UnsafeAccessor(UnsafeAccessorKind.Field)]
        public static extern ref VersionVector VersionVector(ORSet<T> set);

        [UnsafeAccessor(UnsafeAccessorKind.Field)]
        public static extern ref ORDictionary<T, PNCounter> Underlying(PNCounterDictionary<T> map);
    }

    private static class Of<TKey, TValue>
    {
        [UnsafeAccessor(UnsafeAccessorKind.Field)]
        public static extern ref ORDictionary<TKey, LWWRegister<TValue>> Underlying(LWWDictionary<TKey, TValue> map);

        [UnsafeAccessor(UnsafeAccessorKind.Field)]
        public static extern ref ORDictionary<TKey, ORSet<TValue>> Underlying(ORMultiValueDictionary<TKey, TValue> map);

        [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
        public static extern ORMultiValueDictionary<TKey, TValue> Multimap(ORDictionary<TKey, ORSet<TValue>> map, bool withValueDeltas);
    }

    private static class OfMap<TKey, TValue>
        where TValue : IReplicatedData<TValue>
    {
        [UnsafeAccessor(UnsafeAccessorKind.Field)]
        public static extern ref ORSet<TKey> KeySet(ORDictionary<TKey, TValue> map);
    }
}
