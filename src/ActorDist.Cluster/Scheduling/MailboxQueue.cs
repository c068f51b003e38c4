using Akka.Dispatch;

namespace ActorDist.Cluster.Scheduling;

/// <summary>
/// Runs mailboxes one after another on one thread of the pool. It takes a further thread if a mailbox runs or waits for too long.
/// </summary>
/// <remarks>A remote message passes through seven actors. Waking a thread for each of them takes longer than their work.</remarks>
/// <param name="time">The clock.</param>
/// <param name="requestThread">Queues a work item on the pool.</param>
internal sealed class MailboxQueue(TimeProvider time, Action<IThreadPoolWorkItem> requestThread) : IThreadPoolWorkItem
{
    public static readonly TimeSpan LongestWait = TimeSpan.FromMilliseconds(1);

    /// <summary>A thread runs the backlog and this many more mailboxes. It then returns to the pool, so that HTTP gets its turn.</summary>
    public const int ExtraMailboxes = 64;

    private readonly Lock _gate = new();
    private readonly Queue<(IRunnable Mailbox, long AddedAt)> _waiting = new();
    private bool _isThreadRequested;

    /// <summary>When a thread last took a mailbox. Null after a thread has left, because the remaining ones may all be blocked.</summary>
    private long? _takenAt;

    public void Add(IRunnable mailbox)
    {
        lock (_gate)
            _waiting.Enqueue((mailbox, time.GetTimestamp()));
        RequestThreadIfNeeded();
    }

    /// <summary>Call it periodically too, because an actor may block its thread until a mailbox behind it has run.</summary>
    public void RequestThreadIfNeeded()
    {
        lock (_gate)
        {
            if (_isThreadRequested || !_waiting.TryPeek(out var first))
                return;
            if (_takenAt is { } takenAt && time.GetElapsedTime(Math.Min(takenAt, first.AddedAt)) < LongestWait)
                return;
            _isThreadRequested = true;
        }

        requestThread(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        int left;
        lock (_gate)
        {
            _isThreadRequested = false;
            left = _waiting.Count + ExtraMailboxes;
        }

        var cleanContext = ExecutionContext.Capture()!;
        for (; left > 0 && Take() is { } mailbox; left--)
        {
            RequestThreadIfNeeded();
            mailbox.Run();

            // The pool does the same after each work item. Otherwise one actor's trace span would become the parent of the next one's.
            ExecutionContext.Restore(cleanContext);
        }

        lock (_gate)
            _takenAt = null;
        RequestThreadIfNeeded();
    }

    private IRunnable? Take()
    {
        lock (_gate)
        {
            _takenAt = time.GetTimestamp();
            return _waiting.TryDequeue(out var first) ? first.Mailbox : null;
        }
    }
}
