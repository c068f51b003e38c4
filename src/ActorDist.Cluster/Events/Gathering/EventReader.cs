namespace ActorDist.Cluster.Events.Gathering;

/// <summary>Reads the gathered events at its own pace. Not thread-safe.</summary>
internal sealed class EventReader : IDisposable
{
    private readonly GatheredEvents _events;
    private readonly NodeEvent[] _buffer = new NodeEvent[64];
    private readonly bool _isResumed;
    private readonly long _firstLive;
    private HashSet<EventId>? _ended;
    private long _place;
    private long _lost;
    private bool _closed;

    internal EventReader(GatheredEvents events, EventPosition position)
    {
        (_events, Position, _firstLive) = (events, position, events.Next);
        _isResumed = position.Last.Any();
        _ended = _isResumed ? [] : null;
    }

    /// <summary>The last event read from each node.</summary>
    public EventPosition Position { get; }

    /// <summary>Waits for the next events or gaps. Returns an empty result on timeout.</summary>
    public async Task<EventsRead> ReadAsync(TimeSpan patience, CancellationToken cancellation)
    {
        while (true)
        {
            var (count, place, arrival) = _events.Read(_place, _buffer);
            _place = place;
            var read = count > 0 ? Taken(count) : new EventsRead([], Lost: 0) { Gaps = Ended() };
            if (read.Events.Count + read.Gaps.Count > 0)
                return read;
            if (count > 0)
                continue;
            try
            {
                await arrival.WaitAsync(patience, cancellation);
            }
            catch (TimeoutException)
            {
                return new EventsRead([], Lost: 0);
            }
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        if (_closed)
            return;
        _closed = true;
        _events.Close(_lost);
    }

    private EventsRead Taken(int count)
    {
        var (events, gaps) = (new List<NodeEvent>(count), new List<EventGap>());
        for (var i = 0; i < count; i++)
        {
            ref readonly var e = ref _buffer[i];
            var last = Position.LastOf(e.Id.Node);
            if (!Position.Take(e.Id, out var missing))
            {
                // An event that was already buffered does not show which incarnation runs now.
                if (_place - count + i < _firstLive || !HasGoneBackwards(e, last))
                    continue;
                Position.MoveTo(e.Id);
                missing = e.Id.Sequence - 1;
            }

            // On the first event from a node, a resumed reader counts all of that node's earlier events as missed. A new reader does not.
            if (last.IsNone && _isResumed)
                missing = e.Id.Sequence - 1;
            if (missing > 0 || (!last.IsNone && last.Incarnation != e.Id.Incarnation))
                gaps.Add(new EventGap(last, e.Id, missing));
            events.Add(e);
        }

        var lost = gaps.Sum(gap => gap.Lost);
        _lost += lost;
        return new EventsRead(events, lost) { Gaps = gaps };
    }

    /// <summary>
    /// An incarnation is the node's start time, so it falls if a node starts with its clock ahead and later loses its disk. An event
    /// that is merely late happened before the higher incarnation began, and that time is in the past.
    /// </summary>
    private bool HasGoneBackwards(in NodeEvent e, EventId last)
    {
        var highest = Position.HighestOf(e.Id.Node).Incarnation;
        return e.Id.Incarnation != last.Incarnation && e.Id.Incarnation < highest
            && (highest > DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() || e.Time.ToUnixTimeMilliseconds() > highest);
    }

    /// <summary>Reports a possible gap for each newly removed member, whose last events can no longer be fetched.</summary>
    private IReadOnlyList<EventGap> Ended()
    {
        if (_events.Members is not { } members)
            return [];
        var (ended, told) = (Position.Last.Where(last => !members.Contains(last.Node)).ToHashSet(), _ended);
        _ended = ended;
        return told is null ? [] : [.. ended.Except(told).Select(last => new EventGap(last, Before: default, Lost: 0))];
    }
}

/// <summary>The result of one read.</summary>
/// <param name="Events">The events, in order for each node.</param>
/// <param name="Lost">The number of events missed before or between them.</param>
internal sealed record EventsRead(IReadOnlyList<NodeEvent> Events, long Lost)
{
    /// <summary>The ranges in which events are or may be missing.</summary>
    public IReadOnlyList<EventGap> Gaps { get; init; } = [];

    /// <summary>Returns the gaps that may contain events at or after the given time.</summary>
    public IEnumerable<EventGap> GapsSince(DateTimeOffset since) =>
        Gaps.Where(gap => gap.Before.IsNone || Events.Any(e => e.Id == gap.Before && e.Time >= since));
}

/// <summary>
/// A range of one node's events that a reader has missed or may have missed. The last event of a stopped incarnation is unknown.
/// </summary>
/// <param name="After">The last event before the gap. Empty if the reader has no event from the node.</param>
/// <param name="Before">The first event after the gap. Empty if the node was removed.</param>
/// <param name="Lost">The number of events known to be missing.</param>
internal sealed record EventGap(EventId After, EventId Before, long Lost);
