namespace ActorDist.Node.Gates;

/// <summary>Decides which operations of one store run, wait or are rejected. Time is an input. It is not thread-safe.</summary>
/// <param name="places">How many operations run at once.</param>
/// <param name="maxWait">The longest wait for a place.</param>
internal sealed class AdmissionQueue(int places, TimeSpan maxWait)
{
    /// <summary>A slower operation is waiting for a failover or a quorum. It uses no CPU, and must not keep the others out.</summary>
    public static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(2);

    /// <summary>A queue of up to this many operations per place is a burst, however slowly it arrives.</summary>
    private const int BurstPerPlace = 4;

    /// <summary>An operation may be blocked once it has taken this many times the usual duration.</summary>
    private const int BlockedFactor = 4;

    private static readonly TimeSpan MinHold = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan StandingWait = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan OverloadLasts = TimeSpan.FromSeconds(1);

    /// <summary>The shorter wait limit during sustained overload, when a long queue would only delay every response.</summary>
    private readonly TimeSpan _overloadWait = TimeSpan.FromMilliseconds(Math.Min(30, maxWait.TotalMilliseconds / 10));

    private readonly LinkedList<Operation> _waiting = [];
    private readonly HashSet<Operation> _running = [];
    private (TimeSpan At, int Length) _sample;
    private TimeSpan _overloadedUntil;
    private TimeSpan _usualDuration;
    private long _started;
    private long _newestFinished;

    /// <summary>
    /// The waiters whose clients gave up since the queue was last empty. A high count means that the wait exceeds the clients' timeouts.
    /// </summary>
    private int _abandonedWaiters;

    /// <summary>While true, <see cref="Tick"/> must be called every few milliseconds.</summary>
    public bool HasWaiters => _waiting.Count > 0;

    /// <summary>Queues an operation, and starts it at once if a place is free.</summary>
    public Operation Arrive(TimeSpan now)
    {
        if (!HasWaiters)
            _abandonedWaiters = 0;
        var operation = new Operation { Arrived = now, Until = now + (now < _overloadedUntil ? _overloadWait : maxWait) };
        operation.InQueue = _waiting.AddLast(operation);
        StartWaiters(now);
        if (KeepsGrowing(now))
        {
            while (_waiting.First is { } first)
                Reject(first.Value, now);
        }

        return operation;
    }

    /// <summary>Frees the places of blocked operations, and rejects the operations that have waited too long.</summary>
    public void Tick(TimeSpan now, bool hasUnreachableMember)
    {
        // Slowness alone does not make an operation blocked, because overload slows them all. A later one must have overtaken it, or a
        // member must be unreachable.
        var blockedBefore = now - TimeSpan.FromTicks(Math.Max(MinHold.Ticks, BlockedFactor * _usualDuration.Ticks));
        _running.RemoveWhere(each => each.Until <= now
            || (each.Started <= blockedBefore && (hasUnreachableMember || each.Number < _newestFinished)));
        StartWaiters(now);
        foreach (var late in _waiting.Where(each => each.Until <= now).ToList())
            Reject(late, now);
    }

    /// <summary>Frees the place of a started operation. A second call does nothing.</summary>
    public void Finish(Operation operation, TimeSpan now)
    {
        if (operation.IsFinished)
            return;
        operation.IsFinished = true;
        _running.Remove(operation);
        _newestFinished = Math.Max(_newestFinished, operation.Number);
        if (now - operation.Started < MaxHold)
            _usualDuration += (now - operation.Started - _usualDuration) / 8;
        StartWaiters(now);
    }

    /// <summary>
    /// Handles a caller's disconnect. A queued operation is dropped. A started one continues in the store, so it keeps its slot for the
    /// average operation time.
    /// </summary>
    public void Abandon(Operation operation, TimeSpan now)
    {
        if (operation.InQueue?.List is null)
            operation.Until = operation.Started + _usualDuration;
        else if (++_abandonedWaiters > places)
            Reject(operation, now);
        else
            Drop(operation);
    }

    /// <summary>
    /// Distinguishes overload from a burst. After a burst, the queue is already shrinking by the time that waits get long.
    /// </summary>
    private bool KeepsGrowing(TimeSpan now)
    {
        var last = _sample;
        if (now - last.At < SampleInterval)
            return false;
        _sample = (now, _waiting.Count);
        return now - last.At < 2 * SampleInterval
            && _waiting.Count > Math.Max(last.Length, (long)BurstPerPlace * places)
            && now - _waiting.First!.Value.Arrived > StandingWait;
    }

    private void StartWaiters(TimeSpan now)
    {
        while (_running.Count < places && _waiting.First?.Value is { } next)
        {
            _waiting.RemoveFirst();
            (next.Number, next.Started, next.Until) = (++_started, now, now + MaxHold);
            _running.Add(next);
            next.Admitted.SetResult(true);
        }
    }

    private void Reject(Operation operation, TimeSpan now)
    {
        _overloadedUntil = now + OverloadLasts;
        Drop(operation);
    }

    private void Drop(Operation operation)
    {
        _waiting.Remove(operation.InQueue!);
        operation.Admitted.SetResult(false);
    }

    internal sealed class Operation
    {
        public TaskCompletionSource<bool> Admitted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public LinkedListNode<Operation>? InQueue { get; set; }

        public TimeSpan Arrived { get; init; }

        public TimeSpan Started { get; set; }

        /// <summary>The deadline at which a queued operation is rejected, or a running one loses its slot.</summary>
        public TimeSpan Until { get; set; }

        /// <summary>Its position in the order of starts.</summary>
        public long Number { get; set; }

        public bool IsFinished { get; set; }
    }
}
