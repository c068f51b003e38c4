using ActorDist.Cluster.Tracing;
using ActorDist.Core.Clocks;
using ActorDist.Management.Timelines;

namespace ActorDist.Cluster.Events;

/// <summary>
/// A ring buffer of this node's recent events, with Lamport times. Recording takes one lock and does not allocate or notify, because
/// readers poll. Frequent events use head sampling: if the first event of a causal chain is dropped, it has no stamp to pass on, and the
/// rest are dropped too.
/// </summary>
internal sealed class NodeEventLog
{
    private const int MaxReserve = 20;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly NodeEvent[] _ring;
    private readonly int _sampledPerSecond;
    private readonly TimeProvider _time;
    private LamportClock _clock;
    private long _last;
    private long _second;
    private readonly int[] _sampled = new int[(int)Enum.GetValues<EventKind>().Max() + 1];
    private readonly IdSeries _sampledIds = new();
    private long _suppressed;
    private long _suppressedEver;

    /// <summary>Creates an empty log.</summary>
    public NodeEventLog(string node, long incarnation, EventSettings settings, TimeProvider time)
    {
        (Node, Incarnation) = (node, incarnation);
        _ring = new NodeEvent[settings.Kept];
        _sampledPerSecond = settings.SampledPerSecond;
        _time = time;
        Traces = new TraceRecorder(Tick, time);
    }

    /// <summary>The node's name.</summary>
    public string Node { get; }

    /// <summary>The node's incarnation number.</summary>
    public long Incarnation { get; }

    /// <summary>Events recorded since the start, which is the number of the last one.</summary>
    public long Recorded => Volatile.Read(ref _last);

    /// <summary>The number of event chains dropped by sampling since the node started.</summary>
    public long Suppressed => Volatile.Read(ref _suppressedEver);

    /// <summary>The Lamport time of the last event.</summary>
    public LamportClock Clock
    {
        get
        {
            lock (_gate)
                return _clock;
        }
    }

    internal TraceRecorder Traces { get; }

    internal DateTimeOffset Now => _time.GetUtcNow();

    /// <summary>Records an event.</summary>
    /// <param name="kind">The event kind, which defines the meaning of the other values.</param>
    /// <param name="subject">The affected item.</param>
    /// <param name="from">The source node or previous owner.</param>
    /// <param name="to">The destination node or new owner.</param>
    /// <param name="detail">Free-form details. Must not contain secrets.</param>
    /// <param name="cause">The local or remote event that caused this one.</param>
    /// <param name="fields">The facts that programs read. Truncate their texts with <see cref="NodeEvent.Cut"/>.</param>
    public EventStamp Record(
        EventKind kind,
        string subject,
        string? from = null,
        string? to = null,
        string? detail = null,
        EventStamp cause = default,
        EventFields? fields = null)
    {
        var now = _time.GetUtcNow();
        lock (_gate)
            return Add(kind, now, NodeEvent.Cut(subject), from, to, Cut(detail), cause, fields);
    }

    /// <summary>
    /// Decides whether to record a new chain of sampled events. Call it before building the event's strings, so that a dropped event is
    /// cheap.
    /// </summary>
    /// <param name="kind">The kind of the first event. Each kind has its own budget.</param>
    public bool TakesSample(EventKind kind) => TakesSample(kind, id: null);

    /// <summary>Also takes a few events beyond the budget if their IDs are rare, so that load does not hide a single request.</summary>
    internal bool TakesSample(EventKind kind, string? id)
    {
        var now = _time.GetUtcNow();
        var second = now.Ticks / Second.Ticks;
        lock (_gate)
        {
            if (second != _second)
            {
                _second = second;
                _sampled.AsSpan().Clear();
                _sampledIds.Clear();
                if (_suppressed > 0)
                    Add(EventKind.EventsSuppressed, now, $"{_suppressed}", null, null, null, default, null);
                _suppressed = 0;
            }

            var isRare = id is not null && _sampledIds.IsRare(id);
            var reserve = isRare ? Math.Min(_sampledPerSecond, MaxReserve) : 0;
            if (_sampled[(int)kind] < _sampledPerSecond + reserve)
            {
                if (isRare)
                    _sampledIds.Add(id!);
                _sampled[(int)kind]++;
                return true;
            }

            _suppressed++;
            _suppressedEver++;
            return false;
        }
    }

    /// <summary>Advances the Lamport clock past the time of a received message.</summary>
    public void Observe(LamportClock sent)
    {
        lock (_gate)
            _clock = _clock.Receive(sent);
    }

    /// <summary>Copies events in order.</summary>
    /// <param name="after">The sequence number of the last event read, or 0.</param>
    /// <param name="into">The destination buffer.</param>
    /// <returns>The number copied. A jump in the first sequence number shows how many events were overwritten.</returns>
    public int Read(long after, Span<NodeEvent> into)
    {
        lock (_gate)
        {
            var next = Math.Max(after, _last - _ring.Length) + 1;
            var count = (int)Math.Clamp(_last - next + 1, 0, into.Length);
            for (var i = 0; i < count; i++)
                into[i] = _ring[(next + i) % _ring.Length];
            return count;
        }
    }

    /// <summary>Like <see cref="Observe"/> for a frame, which is too frequent to count as an event itself.</summary>
    internal void CatchUp(ulong sent)
    {
        lock (_gate)
            _clock = new LamportClock(Math.Max(_clock.Time, sent));
    }

    /// <summary>Records an event that waited for the Lamport time of its cause, with the wall time at which it happened.</summary>
    internal void RecordAt(DateTimeOffset time, EventKind kind, string subject, string? from, string? detail, EventFields? fields)
    {
        lock (_gate)
            Add(kind, time, NodeEvent.Cut(subject), from, to: null, Cut(detail), cause: default, fields);
    }

    private ulong Tick()
    {
        lock (_gate)
            return (_clock = _clock.Tick()).Time;
    }

    private static string? Cut(string? detail) => detail is null ? null : NodeEvent.Cut(detail);

    private EventStamp Add(
        EventKind kind,
        DateTimeOffset now,
        string subject,
        string? from,
        string? to,
        string? detail,
        in EventStamp cause,
        EventFields? fields)
    {
        _clock = cause.IsNone ? _clock.Tick() : _clock.Receive(cause.Time);
        var id = new EventId(Node, Incarnation, ++_last);
        _ring[id.Sequence % _ring.Length] = new NodeEvent(id, kind, now, _clock, subject, from, to, detail, cause.Id) { Fields = fields };
        return new EventStamp(id, _clock);
    }
}
