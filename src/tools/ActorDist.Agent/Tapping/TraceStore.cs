using ActorDist.Lab.Following;

namespace ActorDist.Agent.Tapping;

/// <summary>One node's records of the last followed requests. Thread-safe.</summary>
internal sealed class TraceStore(ActorTap tap)
{
    private readonly Lock _gate = new();
    private readonly OrderedDictionary<TraceKey, TraceLog> _logs = [];

    /// <summary>The number of requests that it keeps.</summary>
    public int Capacity { get; set; } = 20;

    /// <summary>Returns the record of a request, and starts one if there is none.</summary>
    public TraceLog Open(TraceKey key)
    {
        lock (_gate)
        {
            if (_logs.TryGetValue(key, out var known))
                return known;
            if (_logs.Count >= Capacity)
                _logs.RemoveAt(0);
            return _logs[key] = new TraceLog(tap, key);
        }
    }

    /// <summary>It has no hops if the request has not reached this node.</summary>
    public NodeTrace Read(TraceKey key)
    {
        lock (_gate)
            return _logs.GetValueOrDefault(key)?.Read() ?? new NodeTrace(tap.Node, [], IsCut: false);
    }
}
