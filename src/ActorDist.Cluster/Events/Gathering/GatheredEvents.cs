namespace ActorDist.Cluster.Events.Gathering;

/// <summary>
/// A ring buffer of all nodes' events in arrival order, filled only while there are readers. A slow reader misses overwritten events, so it
/// neither holds memory nor delays others.
/// </summary>
internal class GatheredEvents(EventSettings settings)
{
    private readonly Lock _gate = new();
    private NodeEvent[]? _ring;
    private TaskCompletionSource _arrival = NewArrival();
    private long _next;
    private IReadOnlySet<string>? _members;
    private int _readers;
    private long _lost;

    /// <summary>The number of open readers.</summary>
    public int Readers => Volatile.Read(ref _readers);

    /// <summary>The total number of events missed by readers that have since closed.</summary>
    public long Lost => Interlocked.Read(ref _lost);

    /// <summary>The names of the current members, or null until they are known.</summary>
    internal IReadOnlySet<string>? Members => Volatile.Read(ref _members);

    /// <summary>The offset of the next event to arrive.</summary>
    internal long Next => Volatile.Read(ref _next);

    /// <summary>Opens a reader, which the caller must dispose.</summary>
    /// <param name="position">The position to resume after.</param>
    /// <returns>Null if the reader limit is reached.</returns>
    public virtual EventReader? TryOpen(EventPosition position)
    {
        if (Interlocked.Increment(ref _readers) <= settings.MaxReaders)
            return new EventReader(this, position);
        Interlocked.Decrement(ref _readers);
        return null;
    }

    /// <summary>Adds events that have arrived.</summary>
    public void Append(ReadOnlySpan<NodeEvent> events)
    {
        if (events.IsEmpty)
            return;
        lock (_gate)
        {
            _ring ??= new NodeEvent[settings.Gathered];
            foreach (ref readonly var e in events)
                _ring[_next++ % _ring.Length] = e;
        }

        Wake();
    }

    /// <summary>Updates the membership, so that readers learn that a removed node will send no more events.</summary>
    public void KnowMembers(IReadOnlySet<string> names)
    {
        if (Members?.SetEquals(names) == true)
            return;
        Volatile.Write(ref _members, names);
        Wake();
    }

    /// <summary>Copies events from an offset, or from the oldest retained event if that offset was overwritten.</summary>
    /// <returns>The count, the next offset, and a task to await if there were no events.</returns>
    internal (int Count, long Place, Task Arrival) Read(long place, Span<NodeEvent> into)
    {
        lock (_gate)
        {
            if (_ring is null || place >= _next)
                return (0, place, _arrival.Task);
            place = Math.Max(place, _next - _ring.Length);
            var count = (int)Math.Min(_next - place, into.Length);
            for (var i = 0; i < count; i++)
                into[i] = _ring[(place + i) % _ring.Length];
            return (count, place + count, Task.CompletedTask);
        }
    }

    internal void Close(long lost)
    {
        Interlocked.Decrement(ref _readers);
        Interlocked.Add(ref _lost, lost);
    }

    /// <summary>Wakes the waiting readers.</summary>
    private void Wake()
    {
        TaskCompletionSource arrival;
        lock (_gate)
            (arrival, _arrival) = (_arrival, NewArrival());
        arrival.SetResult();
    }

    private static TaskCompletionSource NewArrival() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
