namespace ActorDist.Core.Consensus;

/// <summary>
/// Saves with a register's record that its state is chosen, once the register has come to rest. The next accept would say so, and a mark says so until
/// the node ends or has too many; without either, stale reads show the state before. The record gets rid of that one, too.
/// </summary>
internal sealed class MarkSaver(IAcceptorStore store, ReplicaOptions options)
{
    /// <summary>Where more wait, the oldest goes.</summary>
    private const int MostWaiting = 64 * 1024;

    /// <summary>So many share a sync, less one for each change since the last: a busy replica saves none. So many milliseconds lie between two.</summary>
    private const int AtOnce = 256, Pause = 250;

    /// <summary>The whole record is written again: a register counts once more for so many bytes.</summary>
    private const int BytesOfOne = 4096;

    /// <summary>The last word about each register that waits.</summary>
    private readonly Dictionary<RegisterKey, ChosenMark> _waiting = [];

    /// <summary>Each of them once, by when it has rested unless it changed meanwhile.</summary>
    private readonly PriorityQueue<RegisterKey, long> _due = new();

    private long _notBefore = long.MinValue;
    private long _changes;

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long NextWake => _due.TryPeek(out _, out var due) ? Math.Max(_notBefore, due) : long.MaxValue;

    /// <summary>Saves that a ballot is chosen, if it is the accepted one.</summary>
    /// <returns>The record as it is then, with the commit that makes it durable.</returns>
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
        _changes++;
        var mark = new ChosenMark(ballot, now);
        if (_waiting.TryAdd(key, mark))
            _due.Enqueue(key, DueOf(mark));
        else if (_waiting[key].Ballot < ballot)
            _waiting[key] = mark;
        if (_waiting.Count > MostWaiting)
            _waiting.Remove(_due.Dequeue());
    }

    public void Wake(long now)
    {
        if (now < NextWake)
            return;
        var room = store.IsFull ? 0 : AtOnce - _changes;
        (_notBefore, _changes) = (now + Pause, 0);
        while (room > 0 && _due.TryPeek(out var key, out var due) && due <= now)
        {
            var mark = _waiting[key];
            if (DueOf(mark) > now)
            {
                _due.DequeueEnqueue(key, DueOf(mark));
                continue;
            }

            _waiting.Remove(_due.Dequeue());
            room -= 1 + ((Save(store, key, mark.Ballot, out _)?.State.Length ?? 0) / BytesOfOne);
        }
    }

    private long DueOf(ChosenMark mark) => mark.At + options.SaveChosenAfter.GetValueOrDefault();
}
