using System.Collections.Immutable;

namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>Indexes the latest write per key for one column family of a segment, by offset. Keys are sorted lazily for scans.</summary>
internal sealed class LatestWrites
{
    private readonly ReadOnlyMemory<byte> _bytes;
    private readonly IColumnFamily _family;
    private readonly Dictionary<int, int> _places;
    private readonly List<int> _unsorted = [];
    private readonly ImmutableSortedSet<int> _none;
    private Lazy<ImmutableSortedSet<int>> _sorted;

    /// <summary>Creates an empty index over a segment's buffer.</summary>
    public LatestWrites(ReadOnlyMemory<byte> bytes, IColumnFamily family)
    {
        var byKey = new ByKey(bytes);
        (_bytes, _family, _places, _none) = (bytes, family, new Dictionary<int, int>(byKey), ImmutableSortedSet.Create<int>(byKey));
        _sorted = new Lazy<ImmutableSortedSet<int>>(_none);
    }

    /// <summary>A write for each key.</summary>
    public IEnumerable<StorageWrite> All => _places.Values.Select(At);

    public void Add(int place)
    {
        _places[place] = place;
        _unsorted.Add(place);
    }

    /// <summary>The last write of a key; null for none.</summary>
    public StorageWrite? Find(ReadOnlySpan<byte> key) => _places.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(key, out var place) ? At(place) : null;

    /// <summary>
    /// Returns a snapshot of the writes from a key onward. It is sorted on enumeration, which may run concurrently with <see cref="Add"/>.
    /// </summary>
    public IEnumerable<StorageWrite> From(ReadOnlySpan<byte> key)
    {
        if (_unsorted.Count > 0)
        {
            var (before, added) = (_sorted, _unsorted.ToArray());
            _sorted = new Lazy<ImmutableSortedSet<int>>(() => With(before.Value, added));
            _unsorted.Clear();
        }

        return From(_sorted, key.ToArray());
    }

    public void Clear()
    {
        _places.Clear();
        _unsorted.Clear();
        _sorted = new Lazy<ImmutableSortedSet<int>>(_none);
    }

    private static ImmutableSortedSet<int> With(ImmutableSortedSet<int> before, int[] added)
    {
        var sorted = before.ToBuilder();
        foreach (var place in added)
        {
            if (!sorted.Add(place) && sorted.Remove(place))
                sorted.Add(place);
        }

        return sorted.ToImmutable();
    }

    private IEnumerable<StorageWrite> From(Lazy<ImmutableSortedSet<int>> snapshot, byte[] key)
    {
        var sorted = snapshot.Value;
        var (low, high) = (0, sorted.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = JournalFormat.KeyAt(_bytes.Span, sorted[middle]).SequenceCompareTo(key) < 0 ? (middle + 1, high) : (low, middle);
        }

        for (; low < sorted.Count; low++)
            yield return At(sorted[low]);
    }

    private StorageWrite At(int place) => JournalFormat.WriteAt(_bytes, place, _family);

    /// <summary>Compares offsets by the keys stored at them.</summary>
    private sealed class ByKey(ReadOnlyMemory<byte> bytes) : IComparer<int>, IEqualityComparer<int>, IAlternateEqualityComparer<ReadOnlySpan<byte>, int>
    {
        public int Compare(int x, int y) => KeyAt(x).SequenceCompareTo(KeyAt(y));

        public bool Equals(int x, int y) => Equals(KeyAt(x), y);

        public bool Equals(ReadOnlySpan<byte> alternate, int other) => alternate.SequenceEqual(KeyAt(other));

        public int GetHashCode(int obj) => GetHashCode(KeyAt(obj));

        public int GetHashCode(ReadOnlySpan<byte> alternate)
        {
            var hash = default(HashCode);
            hash.AddBytes(alternate);
            return hash.ToHashCode();
        }

        public int Create(ReadOnlySpan<byte> alternate) => throw new NotSupportedException("A key is added by its place.");

        private ReadOnlySpan<byte> KeyAt(int place) => JournalFormat.KeyAt(bytes.Span, place);
    }
}
