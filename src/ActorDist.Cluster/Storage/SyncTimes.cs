using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace ActorDist.Cluster.Storage;

/// <summary>Tracks the latency of synced writes. It includes writes in progress, because a hung disk completes none.</summary>
internal sealed class SyncTimes
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);
    private static readonly Meter Meter = new("ActorDist.Storage");

    private static readonly Histogram<double> Duration = Meter.CreateHistogram<double>(
        "actordist.storage.sync.duration", "s", "Time to sync one batch of changes to this node's disk");

    private readonly Lock _gate = new();
    private readonly List<long> _underWay = [];
    private (long Began, TimeSpan Slowest) _window = (Stopwatch.GetTimestamp(), default);
    private TimeSpan _before;
    private TimeSpan _last;
    private TimeSpan _beforeLast;

    /// <summary>The highest latency in the last 10 to 20 s.</summary>
    public TimeSpan Slowest
    {
        get
        {
            lock (_gate)
            {
                Turn();
                var longest = _underWay.Count == 0 ? default : Stopwatch.GetElapsedTime(_underWay[0]);
                return new[] { longest, _window.Slowest, _before }.Max();
            }
        }
    }

    /// <summary>The time that the next write will probably take. One slow write does not raise it once it has finished.</summary>
    public TimeSpan Expected
    {
        get
        {
            lock (_gate)
            {
                var recent = Math.Min(_last.Ticks, _beforeLast.Ticks);
                var pending = _underWay.Count == 0 ? default : Stopwatch.GetElapsedTime(_underWay[0]);
                return TimeSpan.FromTicks(Math.Max(recent, pending.Ticks));
            }
        }
    }

    /// <summary>The timestamp at which the oldest unfinished write began, or null.</summary>
    public long? PendingWrite
    {
        get
        {
            lock (_gate)
                return _underWay.Count == 0 ? null : _underWay[0];
        }
    }

    /// <summary>Measures a write.</summary>
    public void Measure(Action write)
    {
        var began = Stopwatch.GetTimestamp();
        lock (_gate)
            _underWay.Add(began);
        try
        {
            write();
        }
        finally
        {
            var took = Stopwatch.GetElapsedTime(began);
            Duration.Record(took.TotalSeconds);
            lock (_gate)
            {
                Turn();
                _underWay.Remove(began);
                _beforeLast = _last;
                _last = took;
                if (took > _window.Slowest)
                    _window.Slowest = took;
            }
        }
    }

    private void Turn()
    {
        var passed = Stopwatch.GetElapsedTime(_window.Began);
        if (passed < Window)
            return;
        _before = passed < 2 * Window ? _window.Slowest : default;
        _window = (Stopwatch.GetTimestamp(), default);
    }
}
