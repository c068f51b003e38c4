namespace ActorDist.Cluster.Events;

/// <summary>Counts IDs by series. The IDs of a series differ only by a final number, as generated ones do. Not thread-safe.</summary>
internal sealed class IdSeries
{
    /// <summary>Enough for a request and its retries.</summary>
    private const int MaxRare = 4;

    private readonly Dictionary<string, int>.AlternateLookup<ReadOnlySpan<char>> _counts =
        new Dictionary<string, int>(StringComparer.Ordinal).GetAlternateLookup<ReadOnlySpan<char>>();

    public bool IsRare(string id) => CountOf(id) < MaxRare;

    public void Add(string id) => _counts.Dictionary[SeriesOf(id).ToString()] = CountOf(id) + 1;

    public void Clear() => _counts.Dictionary.Clear();

    private static ReadOnlySpan<char> SeriesOf(string id) => id.AsSpan().TrimEnd("0123456789");

    private int CountOf(string id) => _counts.TryGetValue(SeriesOf(id), out var count) ? count : 0;
}
