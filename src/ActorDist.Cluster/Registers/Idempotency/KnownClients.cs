using System.Diagnostics;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>This node's key clock, and the newest report of each recent client that uses acknowledged keys. Thread-safe.</summary>
internal sealed class KnownClients : IKnownClients
{
    /// <summary>Two generations of this size are kept, which take about 2 MB.</summary>
    public const int ClientsPerGeneration = 16 * 1024;

    private readonly Lock _lock = new();
    private readonly long _started = Stopwatch.GetTimestamp();
    private Dictionary<ulong, ClientProgress> _recent = [];
    private Dictionary<ulong, ClientProgress> _earlier = [];
    private long _clockAtStart = WallTime;
    private long _reports;

    /// <summary>The Unix time in microseconds.</summary>
    public static long WallTime => Math.Max(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), 1) * 1000;

    /// <summary>How many reports this node has received.</summary>
    public long Reports => Volatile.Read(ref _reports);

    /// <summary>It starts at the Unix time, and never goes back. Nodes exchange it, so all follow the one that is furthest ahead.</summary>
    public long Now => Volatile.Read(ref _clockAtStart) + (long)Stopwatch.GetElapsedTime(_started).TotalMicroseconds;

    /// <summary>Catches up with a time that a node's key clock has shown. A client's time must never be passed here.</summary>
    public void AdvanceClockTo(long time)
    {
        if (time <= Now)
            return;
        lock (_lock)
            Volatile.Write(ref _clockAtStart, _clockAtStart + Math.Max(time - Now, 0));
    }

    public ClientProgress? Find(ulong client)
    {
        lock (_lock)
        {
            var isKnown = _recent.TryGetValue(client, out var progress) || _earlier.TryGetValue(client, out progress);
            return isKnown ? progress : null;
        }
    }

    public ClientProgress Learn(in ClientProgress progress)
    {
        lock (_lock)
        {
            _reports++;
            var newest = Find(progress.Client)?.Merge(progress) ?? progress;
            if (_recent.Count >= ClientsPerGeneration)
            {
                _earlier = _recent;
                _recent = [];
            }

            _recent[progress.Client] = newest;
            return newest;
        }
    }
}
