using System.Diagnostics.Metrics;
using ActorDist.Cluster.Membership;
using Akka.Event;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Reports the state of this node's outgoing replica streams in the log and in metrics. Absent if streams are off.</summary>
internal sealed class ReplicaStreamStatus : IDisposable
{
    /// <summary>Long enough for the failure detector to notice a dead peer, which is not a problem of the stream.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly Meter _meter = new("ActorDist.ReplicaStreams");
    private readonly Lock _gate = new();
    private readonly List<Entry> _streams = [];
    private readonly Func<NodeDescription, bool> _isReachable;
    private readonly TimeProvider _time;
    private readonly ILoggingAdapter _log;

    public ReplicaStreamStatus(Func<NodeDescription, bool> isReachable, TimeProvider time, ILoggingAdapter log)
    {
        (_isReachable, _time, _log) = (isReachable, time, log);
        _meter.CreateObservableGauge("actordist.replica_streams.connected", CountConnected, description: "Peers with an open replica stream");
        _meter.CreateObservableGauge(
            "actordist.replica_streams.fallbacks", () => Fallbacks.Count, description: "Reachable peers whose replica stream keeps failing");
    }

    /// <summary>The reachable peers whose stream has been failing for at least 5 s.</summary>
    public IReadOnlyList<StreamFallback> Fallbacks
    {
        get
        {
            lock (_gate)
                return [.. _streams.Select(stream => stream.Fallback).OfType<StreamFallback>().DistinctBy(each => each.Node, StringComparer.Ordinal)];
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _meter.Dispose();

    public Entry Add(NodeDescription node, string address)
    {
        var stream = new Entry(node, address);
        lock (_gate)
            _streams.Add(stream);
        return stream;
    }

    public void Remove(Entry stream)
    {
        lock (_gate)
            _streams.Remove(stream);
    }

    /// <summary>Records a failure, or a new connection if <paramref name="error"/> is null. Logs once per peer and outage.</summary>
    public void Report(Entry stream, string? error)
    {
        lock (_gate)
        {
            if (!_streams.Contains(stream))
                return;
            var wasReported = IsReported(stream.Node);
            stream.IsConnected = error is null;
            stream.FailingSince = error is not null && _isReachable(stream.Node) ? stream.FailingSince ?? _time.GetTimestamp() : null;
            stream.Fallback = stream.FailingSince is { } since && _time.GetElapsedTime(since) >= Grace
                ? new StreamFallback(stream.Node.Name, stream.Address, error!)
                : null;
            if (!wasReported && stream.Fallback is { } fallback)
                _log.Warning("{Problem}", fallback.Message);
            else if (wasReported && stream.IsConnected && !IsReported(stream.Node))
                _log.Info("The replica stream to {Peer} is connected again", stream.Node.Name);
        }
    }

    private bool IsReported(NodeDescription node) => _streams.Exists(stream => stream.Node == node && stream.Fallback is not null);

    private int CountConnected()
    {
        lock (_gate)
            return _streams.Where(stream => stream.IsConnected).DistinctBy(stream => stream.Node).Count();
    }

    /// <summary>One store's stream to one peer.</summary>
    internal sealed class Entry(NodeDescription node, string address)
    {
        public NodeDescription Node => node;

        public string Address => address;

        public bool IsConnected { get; set; }

        public long? FailingSince { get; set; }

        public StreamFallback? Fallback { get; set; }
    }
}
