using System.Collections.Immutable;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The replica sets over time. Every node reports each one, and only the first report counts. Thread-safe.</summary>
internal sealed class ReplicaSetLog
{
    public const string EventKind = "replicas-changed";

    private const int Kept = 100;

    private readonly Lock _gate = new();
    private volatile ImmutableList<RecordedReplicaSet> _sets = [];

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<RecordedReplicaSet> Sets => _sets;

    /// <summary>The present replicas, or none if no node has reported them.</summary>
    public IReadOnlyList<string> Names => _sets.LastOrDefault()?.Names ?? [];

    public void Add(EventLine line)
    {
        if (line.Fields is not { Epoch: { } epoch, Replicas: { } names })
            return;
        lock (_gate)
        {
            if (epoch <= _sets.LastOrDefault()?.Epoch)
                return;

            // The first set was in force before the nodes reported it.
            var at = _sets.IsEmpty ? 0 : line.Time.ToUnixTimeMilliseconds();
            _sets = [.. _sets.TakeLast(Kept - 1), new RecordedReplicaSet(at, epoch, names)];
        }
    }
}

/// <summary>A replica set as <c>run.js</c> reads it. <c>At</c> is in Unix milliseconds.</summary>
internal sealed record RecordedReplicaSet(long At, long Epoch, IReadOnlyList<string> Names);
