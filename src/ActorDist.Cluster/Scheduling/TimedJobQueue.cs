namespace ActorDist.Cluster.Scheduling;

/// <summary>
/// A queue of timed jobs, which never run early. To batch wake-ups, due times are rounded up to the next tick. Jobs whose interval is a
/// multiple of 100 ms are aligned once to a 100 ms boundary. After a pause, an overdue periodic job runs once, without catching up.
/// </summary>
internal sealed class TimedJobQueue<T>(TimeSpan tick, Func<T, bool> isCancelled)
{
    private const int LeastBeforeSweep = 1024;
    private static readonly TimeSpan Beat = TimeSpan.FromMilliseconds(100);

    private readonly PriorityQueue<(T Work, TimeSpan Interval), (TimeSpan Due, long Order)> _queue = new();
    private long _order;
    private int _sweepAt = LeastBeforeSweep;

    /// <summary>The number of queued jobs, including cancelled ones.</summary>
    public int Count => _queue.Count;

    /// <summary>The earliest due time, or <see cref="TimeSpan.MaxValue"/> if the queue is empty.</summary>
    public TimeSpan NextDue => _queue.TryPeek(out _, out var first) ? first.Due : TimeSpan.MaxValue;

    /// <summary>Schedules a job after a delay. With an interval of zero, it runs once.</summary>
    public void Add(T work, TimeSpan now, TimeSpan delay, TimeSpan interval)
    {
        if (_queue.Count >= _sweepAt)
            Sweep();
        _queue.Enqueue((work, interval), (After(now, delay, tick), _order++));
    }

    /// <summary>Returns the due jobs by due time and then insertion order, and reschedules the periodic ones.</summary>
    public List<T> TakeDue(TimeSpan now)
    {
        List<T> due = [];
        while (_queue.TryPeek(out var entry, out var place) && place.Due <= now)
        {
            _queue.Dequeue();
            if (isCancelled(entry.Work))
                continue;
            due.Add(entry.Work);
            if (entry.Interval <= TimeSpan.Zero)
                continue;
            var step = entry.Interval.Ticks % Beat.Ticks == 0 ? Beat : tick;
            var next = After(place.Due, entry.Interval, step);
            _queue.Enqueue(entry, (next > now ? next : After(now, entry.Interval, step), place.Order));
        }

        return due;
    }

    /// <summary>Empties the queue and returns all uncancelled jobs, whether or not they are due.</summary>
    public List<T> TakeAll()
    {
        List<T> all = [.. _queue.UnorderedItems.OrderBy(each => each.Priority).Select(each => each.Element.Work).Where(work => !isCancelled(work))];
        _queue.Clear();
        return all;
    }

    private static TimeSpan After(TimeSpan moment, TimeSpan delay, TimeSpan step) => delay > TimeSpan.MaxValue - moment - step
        ? TimeSpan.MaxValue
        : TimeSpan.FromTicks(((moment + delay).Ticks + step.Ticks - 1) / step.Ticks * step.Ticks);

    /// <summary>Removes cancelled jobs. Most timeouts are cancelled long before they are due, and would otherwise pile up.</summary>
    private void Sweep()
    {
        var wanted = _queue.UnorderedItems.Where(each => !isCancelled(each.Element.Work)).ToList();
        _queue.Clear();
        _queue.EnqueueRange(wanted);
        _sweepAt = Math.Max(LeastBeforeSweep, 2 * wanted.Count);
    }
}
