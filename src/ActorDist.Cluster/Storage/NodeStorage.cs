using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using ActorDist.Cluster.Storage.Journaling;
using ActorDist.Management.Files;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Implements <see cref="INodeStorage"/> with one RocksDB database per node. Every commit is a synced write to the <see cref="Journal"/> or
/// to RocksDB's log. Any failed write, sync or read disables the storage permanently (see <see cref="StorageFailedException"/>).
/// </summary>
internal sealed partial class NodeStorage : INodeStorage, IDisposable
{
    /// <summary>The synced mark is stored outside the storage directory, so that deleting files there does not remove it.</summary>
    private const string MarkExtension = ".synced";

    private readonly ConcurrentDictionary<string, RocksDbColumnFamily> _families = new(StringComparer.Ordinal);
    private readonly Lock _createGate = new();
    private readonly string _path;
    private readonly RocksDbDatabase _db;
    private readonly SyncedSequenceFile _mark;
    private readonly Journal _journal;
    private readonly GroupCommitter _committer;
    private readonly FreeSpaceMonitor _room;
    private readonly SpaceReclaimer _reclaimer;
    private readonly SyncTimes _times = new();

    private NodeStorage(
        string path, RocksDbDatabase db, SyncedSequenceFile mark, RecoveredJournal remains, ulong logged, NodeStorageOptions options,
        Action<StorageFailedException> onFatal)
    {
        _room = new FreeSpaceMonitor(path, options.KeepFree, options.FreeBytesOf);
        _path = path;
        _db = db;
        _mark = mark;
        Journal.Replay(path, remains, db, logged, mark.Sequence, name => _families.GetOrAdd(name, Family));
        mark.RaiseVersion(SyncedSequenceFile.OldestClusterVersion);
        mark.Raise(db.Sequence);
        _committer = new GroupCommitter(path, options.CommitQueueSize, group => WriteSynced(group.SelectMany(pending => pending.Batch.Writes)), onFatal);
        _journal = new Journal(path, db, fault => _committer.Fail(fault));
        _reclaimer = new SpaceReclaimer(db, _journal, _room, options, fault => _committer.Fail(fault));
        _reclaimer.Start(() => _families.Values);
    }

    /// <inheritdoc/>
    public ulong Synced => _mark.Sequence;

    /// <inheritdoc/>
    public string? Shortage => _room.Shortage;

    /// <inheritdoc/>
    public long? SpareBytes => _room.SpareBytes;

    /// <inheritdoc/>
    public StorageHealth? Health => new StorageHealth(_times.Slowest);

    /// <inheritdoc cref="SyncedSequenceFile.ClusterVersion"/>
    internal int ClusterVersion => _mark.ClusterVersion;

    /// <inheritdoc cref="SyncTimes.Expected"/>
    internal TimeSpan ExpectedSyncTime => _times.Expected;

    /// <inheritdoc cref="SyncTimes.PendingWrite"/>
    internal long? PendingWrite => _times.PendingWrite;

    /// <summary>Opens the storage in a directory, creates it if absent, replays its logs and verifies checksums.</summary>
    /// <param name="path">The directory; it belongs to this storage alone.</param>
    /// <param name="options">Limits.</param>
    /// <param name="onFatal">
    /// Called once when the storage has failed, after every waiting caller has its answer; the node must stop. It runs on the thread
    /// that met the failure.
    /// </param>
    /// <exception cref="DataDirectoryException">It is damaged, taken by another process, or not accessible.</exception>
    public static NodeStorage Open(string path, NodeStorageOptions options, Action<StorageFailedException> onFatal)
    {
        RocksDbDatabase? db = null;
        SyncedSequenceFile? mark = null;
        try
        {
            DurableFile.CreateDirectory(path);
            PrivatePath.TryRestrict(path);
            mark = SyncedSequenceFile.Open(path + MarkExtension);
            var settings = RocksDbSettings.From(options);
            var remains = new RecoveredJournal(path);
            var logged = StorageCheck.Verify(path, settings, mark, remains, options.AcceptLoss);
            db = RocksDbDatabase.Open(path, settings);
            if (db.TableFilesSize() <= options.VerifyChecksumsLimit)
                db.VerifyChecksums();
            return new NodeStorage(path, db, mark, remains, logged, options, onFatal);
        }
        catch (Exception fault)
        {
            db?.Dispose();
            mark?.Dispose();
            if (fault is RocksDbException { IsDamage: true })
                throw new DataDirectoryException($"The storage {path} is damaged ({fault.Message.TrimEnd('.')}): {DiskAdvice.StartEmpty}.", fault);
            if (fault is RocksDbException or IOException or UnauthorizedAccessException)
                throw new DataDirectoryException($"The storage {path} cannot be opened: {fault.Message}", fault);
            throw;
        }
    }

    /// <summary>Returns the reason that a storage in this directory would reject writes, or null if there is enough free space.</summary>
    public static string? ShortageOf(string path, NodeStorageOptions options) =>
        new FreeSpaceMonitor(path, options.KeepFree, options.FreeBytesOf).Shortage;

    /// <inheritdoc/>
    public IColumnFamily OpenColumnFamily(string name)
    {
        if (_families.TryGetValue(name, out var family))
            return family;
        if (!FamilyName().IsMatch(name))
            throw new ArgumentException($"'{name}' is no column family name: lower-case letters, digits, dashes.", nameof(name));

        lock (_createGate)
        {
            return _families.GetOrAdd(name, static (key, storage) => storage.Create(key), this);
        }
    }

    /// <inheritdoc/>
    public bool TryCommit(StorageBatch batch, Action<StorageFailedException?> completed) =>
        _room.Shortage is null && _committer.TryEnqueue(batch, completed);

    /// <inheritdoc/>
    public void Commit(StorageBatch batch)
    {
        _committer.ThrowIfFailed();
        try
        {
            WriteSynced(batch.Writes);
        }
        catch (Exception fault) when (fault is RocksDbException or ObjectDisposedException or IOException or UnauthorizedAccessException)
        {
            throw new StorageFailedException(Failed(fault).Message, mayHaveBeenWritten: true, fault);
        }
    }

    /// <summary>
    /// Commits the queued batches and closes the database once active scans end. Later calls get a <see cref="StorageFailedException"/>.
    /// </summary>
    public void Dispose()
    {
        _reclaimer.Stop();
        _committer.Dispose();
        try
        {
            _journal.Close();
        }
        finally
        {
            _db.Dispose();
            _mark.Dispose();
        }
    }

    /// <summary>Durably raises the cluster version. Returns false if the storage has failed, which stops the node.</summary>
    internal bool RaiseClusterVersion(int version)
    {
        try
        {
            _mark.RaiseVersion(version);
            return true;
        }
        catch (IOException fault)
        {
            _ = Failed(fault);
            return false;
        }
    }

    /// <inheritdoc cref="Journal.MoveToDatabase"/>
    internal void SettleJournal() => _journal.MoveToDatabase();

    /// <summary>Fails every later read and write, as a disk error does.</summary>
    internal void Disable(Exception cause) => _committer.Fail(cause);

    private RocksDbColumnFamily Family(string name) => new(this, name, _db.OpenColumnFamily(name));

    private void WriteSynced(IEnumerable<StorageWrite> writes) => _times.Measure(() => _mark.Raise(_journal.Commit(writes)));

    internal byte[]? Get(RocksDbColumnFamily family, ReadOnlySpan<byte> key)
    {
        _committer.ThrowIfFailed();
        try
        {
            return _journal.Get(family, key);
        }
        catch (Exception fault) when (fault is RocksDbException or ObjectDisposedException)
        {
            throw Failed(fault);
        }
    }

    internal void Scan(RocksDbColumnFamily family, ReadOnlySpan<byte> from, ScanVisitor visitor)
    {
        _committer.ThrowIfFailed();
        try
        {
            _journal.Scan(family, from, visitor);
        }
        catch (Exception fault) when (fault is RocksDbException or ObjectDisposedException)
        {
            throw Failed(fault);
        }
    }

    private RocksDbColumnFamily Create(string name)
    {
        _committer.ThrowIfFailed();
        try
        {
            return Family(name);
        }
        catch (Exception fault) when (fault is RocksDbException or ObjectDisposedException)
        {
            throw Failed(fault);
        }
    }

    private StorageFailedException Failed(Exception fault) => fault is ObjectDisposedException
        ? StorageFailedException.Closed(_path, fault)
        : _committer.Fail(fault);

    [GeneratedRegex(@"\A[a-z0-9-]{1,64}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 100)]
    private static partial Regex FamilyName();
}
