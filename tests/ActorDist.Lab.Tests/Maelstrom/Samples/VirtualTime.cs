namespace ActorDist.Lab.Tests.Maelstrom.Samples;

/// <summary>Runs asynchronous code on the calling thread and skips ahead to the next timer whenever it is idle.</summary>
internal sealed class VirtualTime : TimeProvider
{
    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    private readonly PriorityQueue<Action, (long At, long Order)> _agenda = new();
    private long _now;
    private long _order;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <summary>Each reading advances the clock by a tick, so that no two events of a history are simultaneous.</summary>
    public override long GetTimestamp() => ++_now;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new OneShotTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public void Schedule(TimeSpan delay, Action action) => _agenda.Enqueue(action, (_now + delay.Ticks, _order++));

    public T Run<T>(Func<Task<T>> start)
    {
        var previous = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(new Context(this));
        try
        {
            var task = start();
            while (!task.IsCompleted)
            {
                if (!_agenda.TryDequeue(out var action, out var due) || due.At > Limit.Ticks)
                    throw new InvalidOperationException("The task does not finish in virtual time.");
                _now = Math.Max(_now, due.At);
                action();
            }

            return task.GetAwaiter().GetResult();
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(previous);
        }
    }

    private sealed class Context(VirtualTime time) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => time.Schedule(TimeSpan.Zero, () => d(state));
    }

    private sealed class OneShotTimer(VirtualTime time, Action callback) : ITimer
    {
        private int _version;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var version = ++_version;
            if (dueTime != Timeout.InfiniteTimeSpan)
                time.Schedule(dueTime, () => (version == _version ? callback : null)?.Invoke());
            return true;
        }

        public void Dispose() => _version++;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
