using ActorDist.Lab.Following;

namespace ActorDist.Agent.Tapping;

/// <summary>One node's record of one followed request. It is bounded, because a request may start an endless loop. Thread-safe.</summary>
internal sealed class TraceLog(ActorTap tap, TraceKey key)
{
    private readonly Lock _gate = new();
    private readonly List<Hop> _hops = [];
    private readonly DateTime _end = DateTime.UtcNow.AddSeconds(NodeTrace.MaxSeconds);
    private int _steps;
    private bool _isCut;

    public ActorTap Tap => tap;

    public TraceKey Key => key;

    /// <summary>Records a hop, which gets its ID and time here. Returns that ID, or 0 if the record is full.</summary>
    public int Add(Func<int, Moment, Hop> create)
    {
        lock (_gate)
        {
            _isCut |= _hops.Count >= NodeTrace.MaxHops || DateTime.UtcNow > _end;
            if (_isCut)
                return 0;
            _hops.Add(create(_hops.Count + 1, Now()));
            return _hops.Count;
        }
    }

    public void MarkReceived(int id) =>
        Change(id, hop => hop.Received is null ? hop with { Received = Now() } : hop with { Unstashed = hop.Unstashed + 1 });

    public void MarkProblem(int id, string problem) => Change(id, hop => hop with { Problem = problem });

    public NodeTrace Read()
    {
        lock (_gate)
            return new NodeTrace(tap.Node, [.. _hops], _isCut);
    }

    private Moment Now() => new(++_steps, DateTime.UtcNow.Ticks);

    private void Change(int id, Func<Hop, Hop> change)
    {
        lock (_gate)
            _hops[id - 1] = change(_hops[id - 1]);
    }
}

/// <summary>The message whose effects are being recorded.</summary>
/// <param name="Log">The record of its request.</param>
/// <param name="Id">Its hop in that record, or else in the record of <see cref="Node"/>.</param>
/// <param name="From">Its sender.</param>
/// <param name="To">Its receiver. Null if that is on another node, or not known yet.</param>
internal sealed record Cause(TraceLog Log, int Id, ActorKind From, ActorKind? To)
{
    /// <summary>The node that the message is just arriving from, or null.</summary>
    public string? Node { get; init; }

    public TypeLabel? Message { get; init; }
}
