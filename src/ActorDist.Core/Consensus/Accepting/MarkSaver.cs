namespace ActorDist.Core.Consensus;

/// <summary>
/// Saves with a register's record that its state is chosen, once the register has come to rest. The next accept would say so, and a mark says so until
/// the node ends or has too many; without either, stale reads show the state before. The record gets rid of that one, too.
/// </summary>
internal sealed class MarkSaver(IAcceptorStore store, ChosenMarks marks, ReplicaOptions options)
{
    /// <summary>Where more is chosen than fits while it waits, the oldest goes: a replica under such load saves nothing until that ends.</summary>
    private const int MostWaiting = 64 * 1024;

    /// <summary>So many share a sync, and so many milliseconds lie between two.</summary>
    private const int AtOnce = 256, Pause = 250;

    private readonly Queue<(RegisterKey Key, ChosenMark Mark)> _waiting = new();
    private long _notBefore = long.MinValue;

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long NextWake => _waiting.TryPeek(out var first) ? Math.Max(_notBefore, DueOf(first.Mark)) : long.MaxValue;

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
        if (_waiting.Count >= MostWaiting)
            _waiting.Dequeue();
        _waiting.Enqueue((key, new ChosenMark(ballot, now)));
    }

    public void Wake(long now)
    {
        if (now < NextWake)
            return;
        _notBefore = now + Pause;
        var room = store.IsFull ? 0 : AtOnce;
        while (room > 0 && _waiting.TryPeek(out var first) && DueOf(first.Mark) <= now)
        {
            _waiting.Dequeue();
            if (marks.Find(first.Key).Ballot > first.Mark.Ballot)
                continue;
            Save(store, first.Key, first.Mark.Ballot, out _);
            room--;
        }
    }

    private long DueOf(ChosenMark mark) => mark.At + options.SaveChosenAfter.GetValueOrDefault();
}
