namespace ActorDist.Cluster.Scheduling;

/// <summary>
/// What is due when. Nothing is early; so that much shares one waking, everything is put off to the next tick, and what comes round in whole tenths of a
/// second to the next tenth, once. What was missed while the process stood still is done once, not made up for.
/// </summary>
/// <param name="tick">The finest step.</param>
/// <param name="isCancelled">Whether something is not wanted any more.</param>
/// <typeparam name="T">What is to be done.</typeparam>
internal sealed class Timetable<T>(TimeSpan tick, Func<T, bool> isCancelled)
{
    private const int LeastBeforeSweep = 1024;
    private static readonly TimeSpan Beat = TimeSpan.FromMilliseconds(100);

    private readonly PriorityQueue<(T Work, TimeSpan Interval), (TimeSpan Due, long Order)> _queue = new();
    private long _order;
    private int _sweepAt = LeastBeforeSweep;

    /// <summary>How much it holds, some of it cancelled.</summary>
    public int Count => _queue.Count;

    /// <summary>When the first is due; <see cref="TimeSpan.MaxValue"/> for never.</summary>
    public TimeSpan NextDue => _queue.TryPeek(out _, out var first) ? first.Due : TimeSpan.MaxValue;

    /// <param name="work">What is to be done.</param>
    /// <param name="now">The time.</param>
    /// <param name="delay">Until the first time.</param>
    /// <param name="interval">From one time to the next; zero for once.</param>
    public void Add(T work, TimeSpan now, TimeSpan delay, TimeSpan interval)
    {
        if (_queue.Count >= _sweepAt)
            Sweep();
        _queue.Enqueue((work, interval), (After(now, delay, tick), _order++));
    }

    /// <summary>What is due, in the order of time and of its adding.</summary>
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

    /// <summary>All that is still wanted, whenever it would be due.</summary>
    public List<T> TakeAll()
    {
        List<T> all = [.. _queue.UnorderedItems.OrderBy(each => each.Priority).Select(each => each.Element.Work).Where(work => !isCancelled(work))];
        _queue.Clear();
        return all;
    }

    private static TimeSpan After(TimeSpan moment, TimeSpan delay, TimeSpan step) => delay > TimeSpan.MaxValue - moment - step
        ? TimeSpan.MaxValue
        : TimeSpan.FromTicks(((moment + delay).Ticks + step.Ticks - 1) / step.Ticks * step.Ticks);

    /// <summary>Timeouts are cancelled long before they are due.</summary>
    private void Sweep()
    {
        var wanted = _queue.UnorderedItems.Where(each => !isCancelled(each.Element.Work)).ToList();
        _queue.Clear();
        _queue.EnqueueRange(wanted);
        _sweepAt = Math.Max(LeastBeforeSweep, 2 * wanted.Count);
    }
}
