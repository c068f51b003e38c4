namespace ActorDist.Cluster.Health;

/// <summary>Estimates how fast a disk fills, from its free space over the last hour. Thread-safe.</summary>
/// <remarks>
/// Each window keeps its highest reading, which hides the temporary files of a compaction. The median change between windows hides single
/// events, such as a copied file or the space that a compaction frees.
/// </remarks>
internal sealed class DiskTrend
{
    private const int MaxWindows = 13;
    private const int MinWindows = 4;
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private readonly Queue<(TimeSpan End, long Highest)> _windows = [];
    private TimeSpan? _windowStart;
    private long _highest;

    /// <summary>Adds a reading. The time is monotonic.</summary>
    public void Add(TimeSpan time, long freeBytes)
    {
        lock (_lock)
        {
            _windowStart ??= time;
            _highest = Math.Max(_highest, freeBytes);
            if (time - _windowStart < Window)
                return;

            _windows.Enqueue((time, _highest));
            if (_windows.Count > MaxWindows)
                _windows.Dequeue();
            _windowStart = time;
            _highest = 0;
        }
    }

    /// <summary>The hours until this many bytes are used, or null if the disk does not fill or there are too few readings.</summary>
    public double? HoursFor(long bytes)
    {
        lock (_lock)
        {
            if (_windows.Count < MinWindows)
                return null;
            var rates = _windows.Zip(_windows.Skip(1), (early, late) => (early.Highest - late.Highest) / (late.End - early.End).TotalHours);
            var median = rates.Order().ElementAt((_windows.Count - 2) / 2);
            return median > 0 ? Math.Max(0, bytes) / median : null;
        }
    }
}
