using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using ActorDist.Core;

namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>
/// Makes small commits durable more cheaply than RocksDB's log. Each commit is one synced write to a preallocated file, and reads are
/// served from memory. Two files alternate. A full one is "settled" in the background: its latest write per key goes to the database in one
/// synced batch.
/// </summary>
/// <remarks>
/// A commit advances the sequence number by its number of keys that are new in the segment, and at least by one. Settling advances the
/// database to exactly that number. Recovery can therefore tell which commits the database has, and a copy of the storage is never ahead of
/// its original.
/// </remarks>
internal sealed class Journal
{
    /// <summary>
    /// Larger commits go straight to the database. Their sync is a small part of their cost, so writing them twice would not pay off.
    /// </summary>
    private const int LargestRecord = 256 * 1024;

    /// <summary>Held for a whole commit.</summary>
    private readonly Lock _commitGate = new();

    /// <summary>Guards the segments' visible contents. Never held during disk I/O.</summary>
    private readonly Lock _readGate = new();

    private readonly ConcurrentQueue<IEnumerable<StorageWrite>> _waiting = new();
    private readonly string _directory;
    private readonly RocksDbDatabase _db;
    private readonly Action<Exception> _onFailure;
    private readonly JournalFile[] _files;
    private readonly Segment[] _segments = [new(), new()];
    private readonly WorkerThread _settler = new("journal-settle");
    private int _current;
    private Task _settling = Task.CompletedTask;
    private ExceptionDispatchInfo? _failure;
    private ulong _sequence;

    /// <summary>Creates an empty journal.</summary>
    /// <param name="directory">The storage directory, which must not contain journal files.</param>
    /// <param name="db">The database, which must have no other writer.</param>
    /// <param name="onFailure">Called if settling fails, in the background or on close.</param>
    public Journal(string directory, RocksDbDatabase db, Action<Exception> onFailure)
    {
        _directory = directory;
        _db = db;
        _onFailure = onFailure;
        _files = [.. Paths(directory).Select(path => new JournalFile(path))];
        _sequence = db.Sequence;
    }

    /// <summary>The files of a storage's journal.</summary>
    public static string[] Paths(string directory) => [Path.Combine(directory, "0.journal"), Path.Combine(directory, "1.journal")];

    /// <summary>Applies the journal records that the database is missing in one write, and then deletes the journal.</summary>
    /// <param name="directory">The storage's directory.</param>
    /// <param name="remains">The journal that was left there.</param>
    /// <param name="db">The recovered database.</param>
    /// <param name="logged">The last sequence number in its write-ahead logs before the recovery.</param>
    /// <param name="synced">The sequence number that was acknowledged.</param>
    /// <param name="familyOf">Opens a column family.</param>
    /// <exception cref="DataDirectoryException">The journal does not continue from the database. It is kept.</exception>
    public static void Replay(
        string directory, RecoveredJournal remains, RocksDbDatabase db, ulong logged, ulong synced, Func<string, IColumnFamily> familyOf)
    {
        // Advance the database to the logged sequence number. It can be behind because an old log may hold deletions of empty ranges,
        // which RocksDB's recovery does not count. The padding goes to the "default" family, which no store uses.
        if (logged > db.Sequence)
            WriteUpTo(db, [new StorageWrite(familyOf("default"), "sequence-padding"u8.ToArray(), Value: null)], logged);
        if (remains.Reach(db.Sequence) < synced)
        {
            throw new DataDirectoryException(
                $"The journal of {directory} does not lead from change {db.Sequence} to the acknowledged change {synced}: {DiskAdvice.StartEmpty}.");
        }

        if (remains.After(db.Sequence).ToList() is [.., var last] records)
        {
            BranchProbe.Reached(RareBranch.JournalReplayed);
            var writes = records.SelectMany(record => JournalFormat.WritesOf(record, familyOf));
            WriteUpTo(db, [.. writes.Reverse().DistinctBy(write => (write.Family, Convert.ToBase64String(write.Key.Span)))], last.Sequence);
        }

        Delete(directory);
    }

    /// <summary>
    /// Commits the writes atomically and durably. Callers that wait for the same commit share the next one. After one failure, all commits
    /// fail.
    /// </summary>
    /// <returns>The durable sequence number.</returns>
    public ulong Commit(IEnumerable<StorageWrite> writes)
    {
        _waiting.Enqueue(writes);
        lock (_commitGate)
        {
            _failure?.Throw();
            try
            {
                List<StorageWrite> all = [];
                while (_waiting.TryDequeue(out var next))
                    all.AddRange(next);
                if (all.Count > 0)
                    Write(all);
                foreach (var write in all)
                    ((RocksDbColumnFamily)write.Family).MayHaveGarbage = true;
                return _sequence;
            }
            catch (Exception fault)
            {
                _failure = ExceptionDispatchInfo.Capture(fault);
                throw;
            }
        }
    }

    /// <summary>Settles all commits so far, so that a compaction sees them. After a failure, all commits fail.</summary>
    public void MoveToDatabase()
    {
        lock (_commitGate)
        {
            _failure?.Throw();
            try
            {
                SettleAll();
            }
            catch (Exception fault)
            {
                _failure = ExceptionDispatchInfo.Capture(fault);
                throw;
            }
        }
    }

    public byte[]? Get(RocksDbColumnFamily family, ReadOnlySpan<byte> key)
    {
        lock (_readGate)
        {
            if ((_segments[_current].Of(family)?.Find(key) ?? _segments[1 - _current].Of(family)?.Find(key)) is { } write)
                return write.Value?.ToArray();
        }

        return _db.Get(family.Handle, key);
    }

    public void Scan(RocksDbColumnFamily family, ReadOnlySpan<byte> from, ScanVisitor visitor)
    {
        Segment newer, older;
        IEnumerable<StorageWrite> newerWrites, olderWrites;
        RocksDbIterator settled;
        lock (_readGate)
        {
            (newer, older) = (_segments[_current], _segments[1 - _current]);
            newerWrites = newer.Of(family)?.From(from) ?? [];
            olderWrites = older.Of(family)?.From(from) ?? [];
            settled = _db.Iterate(family.Handle);
            newer.Scans++;
            older.Scans++;
        }

        try
        {
            settled.Seek(from);
            OverlaidScan.Run(newerWrites, below => OverlaidScan.Run(olderWrites, settled.Show, below), visitor);
        }
        finally
        {
            settled.Dispose();
            lock (_readGate)
            {
                newer.Scans--;
                older.Scans--;
            }
        }
    }

    /// <summary>Settles all writes and deletes the files. If the disk fails, they stay for recovery. Later commits are rejected.</summary>
    public void Close()
    {
        lock (_commitGate)
        {
            var isWell = _failure is null;
            _failure ??= ExceptionDispatchInfo.Capture(new ObjectDisposedException(nameof(Journal)));
            _settler.Stop();
            foreach (var file in _files)
                file.Dispose();
            if (!isWell)
                return;
            try
            {
                SettleAll();
                Delete(_directory);
            }
            catch (Exception fault) when (fault is RocksDbException or IOException or UnauthorizedAccessException)
            {
                _onFailure(fault);
            }
        }
    }

    /// <summary>
    /// Advances the database to exactly the given sequence number. Each write takes one number, so the batch is padded with deletions of
    /// its first key.
    /// </summary>
    private static void WriteUpTo(RocksDbDatabase db, IEnumerable<StorageWrite> writes, ulong sequence) =>
        db.WriteSynced(Enumerable.Repeat(writes.First() with { Value = null }, checked((int)(sequence - db.Sequence)) - writes.Count()).Concat(writes));

    private static void Delete(string directory)
    {
        foreach (var path in Paths(directory).Where(File.Exists))
            DurableFile.Delete(path);
    }

    private void Write(List<StorageWrite> writes)
    {
        var size = JournalFormat.RecordHead + writes.Sum(write => (long)JournalFormat.SizeOf(write));
        if (size > LargestRecord || writes.Exists(write => write.End is not null))
        {
            SettleAll();
            _db.WriteSynced(writes);
            _sequence = _db.Sequence;
            return;
        }

        if (!_segments[_current].HasRoom((int)size))
            ChangeSegments();
        var segment = _segments[_current];
        var sequence = _sequence + (ulong)Math.Max(1, segment.CountNew(writes));
        segment.Append(writes, _files[_current], _sequence, sequence);
        _sequence = sequence;
        lock (_readGate)
            segment.Show();
    }

    private void ChangeSegments()
    {
        _settling.GetAwaiter().GetResult();
        BranchProbe.Reached(RareBranch.JournalSwitched);
        var (full, sequence) = (_current, _sequence);
        lock (_readGate)
            _current = 1 - full;
        _settling = _settler.RunAsync(() => Settle(full, sequence));
        _ = _settling.ContinueWith(
            failed => _onFailure(failed.Exception!.GetBaseException()), CancellationToken.None, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);
    }

    private void SettleAll()
    {
        _settling.GetAwaiter().GetResult();
        if (!_segments[_current].IsEmpty)
            Settle(_current, _sequence);
    }

    private void Settle(int segment, ulong sequence)
    {
        WriteUpTo(_db, _segments[segment].Writes, sequence);
        lock (_readGate)
            _segments[segment] = _segments[segment].Emptied();
    }
}
