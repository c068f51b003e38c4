namespace ActorDist.Cluster.Storage;

/// <summary>
/// Implements group commit. One thread combines all queued batches into a single synced write, then completes their callers in order.
/// Batches that arrive during a sync share the next one.
/// </summary>
internal sealed class GroupCommitter : IDisposable
{
    private readonly object _gate = new();
    private readonly string _storage;
    private readonly long _queueLimit;
    private readonly Action<IReadOnlyList<PendingCommit>> _writeSynced;
    private readonly Action<StorageFailedException> _onFatal;
    private readonly Thread _thread;

    private List<PendingCommit> _waiting = [];
    private long _waitingSize;
    private bool _closing;
    private StorageFailedException? _failure;

    /// <summary>Starts the commit thread.</summary>
    /// <param name="storage">The storage path, for error messages.</param>
    /// <param name="queueLimit">The maximum number of queued bytes.</param>
    /// <param name="writeSynced">Writes a group atomically and durably. An exception fails the storage permanently.</param>
    /// <param name="onFatal">Called once if the storage fails, after all waiting callers are completed.</param>
    public GroupCommitter(
        string storage,
        long queueLimit,
        Action<IReadOnlyList<PendingCommit>> writeSynced,
        Action<StorageFailedException> onFatal)
    {
        _storage = storage;
        _queueLimit = queueLimit;
        _writeSynced = writeSynced;
        _onFatal = onFatal;
        _thread = new Thread(Run) { IsBackground = true, Name = "storage-commit" };
        _thread.Start();
    }

    public bool TryEnqueue(StorageBatch batch, Action<StorageFailedException?> completed)
    {
        if (batch.Size > _queueLimit)
            throw new ArgumentException($"A batch of {batch.Size} bytes is over the limit of {_queueLimit} bytes.", nameof(batch));

        StorageFailedException refusal;
        lock (_gate)
        {
            if (_failure is null && !_closing)
            {
                if (_waitingSize + batch.Size > _queueLimit)
                    return false;

                _waiting.Add(new PendingCommit(batch, completed));
                _waitingSize += batch.Size;
                if (_waiting.Count == 1)
                    Monitor.Pulse(_gate);
                return true;
            }
            refusal = _failure ?? StorageFailedException.Closed(_storage);
        }
        completed(refusal);
        return true;
    }

    /// <summary>Throws when the storage has failed or was closed.</summary>
    public void ThrowIfFailed()
    {
        if (Volatile.Read(ref _failure) is { } failure)
            throw failure;
        if (Volatile.Read(ref _closing))
            throw StorageFailedException.Closed(_storage);
    }

    /// <summary>Fails the storage for an error outside a commit, such as corruption found by a read.</summary>
    public StorageFailedException Fail(Exception cause) => Fail(cause, group: []);

    /// <summary>
    /// Commits the queued batches, rejects new ones, and waits for the commit thread to exit. It does not wait if called from a callback on
    /// that thread.
    /// </summary>
    public void Dispose()
    {
        lock (_gate)
        {
            Volatile.Write(ref _closing, true);
            Monitor.Pulse(_gate);
        }
        if (Thread.CurrentThread != _thread)
            _thread.Join();
    }

    private void Run()
    {
        while (NextGroup() is { } group)
        {
            try
            {
                _writeSynced(group);
            }
            catch (Exception cause)
            {
                Fail(cause, group);
                return;
            }
            Complete(group, outcome: null);
        }
    }

    private StorageFailedException Fail(Exception cause, List<PendingCommit> group)
    {
        var failure = Failed(cause, mayHaveBeenWritten: false);
        StorageFailedException? earlier;
        List<PendingCommit> refused;
        lock (_gate)
        {
            earlier = _failure;
            Volatile.Write(ref _failure, earlier ?? failure);
            refused = TakeWaiting();
            Monitor.Pulse(_gate);
        }
        Complete(group, Failed(cause, mayHaveBeenWritten: true));
        Complete(refused, failure);
        if (earlier is null)
            _onFatal(failure);
        return earlier ?? failure;
    }

    private List<PendingCommit>? NextGroup()
    {
        lock (_gate)
        {
            while (_waiting.Count == 0)
            {
                if (_closing || _failure is not null)
                    return null;
                Monitor.Wait(_gate);
            }
            return TakeWaiting();
        }
    }

    private List<PendingCommit> TakeWaiting()
    {
        var taken = _waiting;
        _waiting = new List<PendingCommit>(taken.Count);
        _waitingSize = 0;
        return taken;
    }

    private static void Complete(List<PendingCommit> group, StorageFailedException? outcome)
    {
        foreach (var pending in group)
            pending.Completed(outcome);
    }

    private StorageFailedException Failed(Exception cause, bool mayHaveBeenWritten) =>
        new($"The storage {_storage} has failed: {cause.Message}", mayHaveBeenWritten, cause);
}
