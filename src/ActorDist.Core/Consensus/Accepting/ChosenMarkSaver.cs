namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// Persists the fact that an idle register's state is chosen. Until the next accept, that fact is otherwise only in memory, and stale reads
/// would return the previous state after a restart or eviction. Saving also drops the previous state from the record.
/// </summary>
internal sealed class ChosenMarkSaver(IAcceptorStore store, ReplicaOptions options)
{
    /// <summary>The queue limit. Beyond it, the oldest entry is dropped.</summary>
    private const int MaxWaiting = 64 * 1024;

    /// <summary>
    /// The batch size and the milliseconds between batches. Each change since the last batch reduces the size by one, so a busy replica
    /// saves nothing.
    /// </summary>
    private const int BatchSize = 256, BatchInterval = 250;

    private const int FlushSize = 16 * BatchSize;

    /// <summary>Saving rewrites the whole record, so a register uses one extra batch slot per this many bytes.</summary>
    private const int BytesPerSlot = 4096;

    /// <summary>The latest chosen ballot of each queued register.</summary>
    private readonly Dictionary<RegisterKey, ChosenMark> _waiting = [];

    /// <summary>The queued registers, ordered by the time at which they become idle if they do not change again.</summary>
    private readonly PriorityQueue<RegisterKey, long> _due = new();

    private long _notBefore = long.MinValue;
    private long _changesSinceBatch;

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long NextWake => _due.TryPeek(out _, out var due) ? Math.Max(_notBefore, due) : long.MaxValue;

    /// <summary>Marks a ballot as chosen if it is the register's accepted ballot.</summary>
    /// <returns>The resulting record.</returns>
    public static RegisterRecord? Save(IAcceptorStore store, RegisterKey key, Ballot chosen, out long commit)
    {
        var record = store.Load(key, out commit);
        if (record is null || record.Accepted != chosen || record.Chosen == chosen)
            return record;
        record = record with { Chosen = chosen, ChosenState = default };
        commit = store.Save(key, record);
        return record;
    }

    public void Add(RegisterKey key, Ballot ballot, long now)
    {
        if (options.SaveChosenAfter is null)
            return;
        _changesSinceBatch++;
        var mark = new ChosenMark(ballot, now);
        if (_waiting.TryAdd(key, mark))
            _due.Enqueue(key, DueOf(mark));
        else if (_waiting[key].Ballot < ballot)
            _waiting[key] = mark;
        if (_waiting.Count > MaxWaiting)
            _waiting.Remove(_due.Dequeue());
    }

    public void Wake(long now)
    {
        if (now < NextWake)
            return;
        var slots = store.IsFull ? 0 : BatchSize - _changesSinceBatch;
        _notBefore = now + BatchInterval;
        _changesSinceBatch = 0;
        while (slots > 0 && _due.TryPeek(out var key, out var due) && due <= now)
        {
            var mark = _waiting[key];
            if (DueOf(mark) > now)
            {
                _due.DequeueEnqueue(key, DueOf(mark));
                continue;
            }

            _waiting.Remove(_due.Dequeue());
            slots -= SlotsOf(Save(store, key, mark.Ballot, out _));
        }
    }

    /// <summary>Saves the waiting marks at once, but only as many as take a moment.</summary>
    public void Flush()
    {
        var slots = store.IsFull ? 0 : FlushSize;
        while (slots > 0 && _due.TryDequeue(out var key, out _))
        {
            _waiting.Remove(key, out var mark);
            slots -= SlotsOf(Save(store, key, mark.Ballot, out _));
        }
    }

    private static int SlotsOf(RegisterRecord? record) => 1 + ((record?.State.Length ?? 0) / BytesPerSlot);

    private long DueOf(ChosenMark mark) => mark.At + options.SaveChosenAfter.GetValueOrDefault();
}
