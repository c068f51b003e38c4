using System.Text;
using ActorDist.Cluster.Storage;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// A replica's durable consensus state. Changes are buffered until <see cref="Sync"/> writes them as one batch. Only <see cref="ListKeys"/>
/// and <see cref="List"/> may be called from other threads.
/// </summary>
internal sealed class AcceptorStore : IAcceptorStore
{
    private const string RegisterFamily = "registers";
    private const string ReplicaFamily = "replica";
    private const int ListBytes = 2 * 1024 * 1024;
    private static readonly byte[] MetaKey = "meta"u8.ToArray();
    private static readonly byte[] ClusterKey = "cluster"u8.ToArray();

    /// <summary>Above every key: no UTF-8 text holds this byte.</summary>
    private static readonly byte[] AboveAllKeys = [0xFF];

    private readonly INodeStorage _storage;
    private readonly DataDirectory _directory;
    private readonly IColumnFamily _registers;
    private readonly IColumnFamily _replica;
    private readonly Dictionary<RegisterKey, RegisterRecord?> _unsynced = [];
    private readonly RecentRecords<RegisterKey> _recent;
    private long _deletions;
    private bool _isCleared;
    private bool _isMetaUnsynced;

    /// <summary>Opens the store.</summary>
    /// <param name="storage">The node's storage.</param>
    /// <param name="directory">The data directory, which also records the cluster ID.</param>
    /// <param name="recentBytes">The size of the record cache.</param>
    /// <exception cref="DataDirectoryException">The replica's stored state is unreadable or missing.</exception>
    public AcceptorStore(INodeStorage storage, DataDirectory directory, long recentBytes)
    {
        _recent = new RecentRecords<RegisterKey>(recentBytes);
        _directory = directory;
        _storage = storage;
        _registers = storage.OpenColumnFamily(RegisterFamily);
        _replica = storage.OpenColumnFamily(ReplicaFamily);
        Cluster = _replica.Get(ClusterKey) is { } cluster ? Encoding.UTF8.GetString(cluster) : null;
        if (directory.Identity.ClusterId is { } joined && !string.Equals(joined, Cluster, StringComparison.Ordinal))
        {
            throw new DataDirectoryException(
                $"The data directory {directory.Path} belongs to cluster {joined}, but its storage has no replica state. Its consensus "
                + $"promises are lost, so {DiskAdvice.StartEmpty}.");
        }

        if (Cluster is not null)
            directory.JoinCluster(Cluster);
        try
        {
            Meta = _replica.Get(MetaKey) is { } meta ? AcceptorEncoding.DecodeMeta(meta) : ReplicaMeta.New;
        }
        catch (FormatException e)
        {
            throw new DataDirectoryException($"The replica's configuration on disk cannot be read: {e.Message}", e);
        }
    }

    /// <summary>The ID of the cluster that this disk is permanently bound to, or null.</summary>
    public string? Cluster { get; private set; }

    /// <inheritdoc/>
    public long DurableCommit { get; private set; }

    /// <inheritdoc/>
    public ReplicaMeta Meta { get; private set; }

    /// <summary>The reason to reject writes, or null if there is enough free space.</summary>
    public string? Shortage => _storage.Shortage;

    /// <inheritdoc cref="INodeStorage.SpareBytes"/>
    public long? SpareBytes => _storage.SpareBytes;

    /// <inheritdoc/>
    public bool IsFull => Shortage is not null;

    /// <summary>Changes that wait for <see cref="Sync"/>.</summary>
    public int Unsynced => _unsynced.Count + (_isMetaUnsynced || _isCleared ? 1 : 0);

    public IEnumerable<RegisterKey> UnsyncedKeys => _unsynced.Keys;

    /// <summary>Increases whenever a sync may have written a tombstone. Safe to read from any thread.</summary>
    public long Deletions => Volatile.Read(ref _deletions);

    /// <summary>Tracks Paxos promises that were not followed by a write.</summary>
    public BarePromises BarePromises { get; } = new();

    private long OpenCommit => DurableCommit + 1;

    /// <summary>Binds the disk to a cluster; durable when it returns.</summary>
    public void JoinCluster(string cluster)
    {
        if (Cluster is not null && !string.Equals(Cluster, cluster, StringComparison.Ordinal))
            throw new InvalidOperationException($"the disk belongs to cluster {Cluster}, not to {cluster}");
        _storage.Commit(new StorageBatch().Put(_replica, ClusterKey, Encoding.UTF8.GetBytes(cluster)));
        _directory.JoinCluster(cluster);
        Cluster = cluster;
    }

    /// <summary>Makes all buffered changes durable.</summary>
    /// <exception cref="StorageFailedException">The disk's state is unknown, and the node must stop.</exception>
    public void Sync()
    {
        var (batch, deletions) = (new StorageBatch(), _deletions);
        if (_isCleared)
        {
            batch.DeleteRange(_registers, default, AboveAllKeys);
            _recent.Clear();
        }

        // Caching before the commit is safe, because a failed commit stops the node.
        foreach (var (key, record) in _unsynced)
        {
            var encoded = record is null ? null : AcceptorEncoding.Encode(record);
            _recent.Keep(key, encoded);
            if (record is not null && RegisterState.MayBeTombstone(record.State.Span))
                deletions++;
            BarePromises.Saved(key, record);
            if (encoded is null)
                batch.Delete(_registers, AcceptorEncoding.Key(key));
            else
                batch.Put(_registers, AcceptorEncoding.Key(key), encoded);
        }

        if (_isMetaUnsynced)
            batch.Put(_replica, MetaKey, AcceptorEncoding.Encode(Meta));
        _storage.Commit(batch);
        Volatile.Write(ref _deletions, deletions);
        DurableCommit++;
        _unsynced.Clear();
        (_isCleared, _isMetaUnsynced) = (false, false);
    }

    /// <inheritdoc/>
    public RegisterRecord? Load(RegisterKey key, out long commit)
    {
        if (_unsynced.TryGetValue(key, out var record))
        {
            commit = OpenCommit;
            return record;
        }

        commit = _isCleared ? OpenCommit : 0;
        if (_isCleared)
            return null;
        if (!_recent.TryGet(key, out var encoded))
        {
            encoded = _registers.Get(AcceptorEncoding.Key(key));
            _recent.Keep(key, encoded);
        }

        return encoded is null ? null : Decode(key, encoded);
    }

    /// <inheritdoc/>
    public long Save(RegisterKey key, RegisterRecord? record)
    {
        _unsynced[key] = record;
        return OpenCommit;
    }

    /// <inheritdoc/>
    public long Clear()
    {
        _unsynced.Clear();
        _isCleared = true;
        return OpenCommit;
    }

    /// <inheritdoc/>
    public long SaveMeta(ReplicaMeta meta)
    {
        Meta = meta;
        _isMetaUnsynced = true;
        return OpenCommit;
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyValuePair<RegisterKey, RegisterRecord>> Scan(RegisterKey? after, int limit, out long commit)
    {
        var page = new RecordPage<RegisterKey, RegisterRecord>(limit, long.MaxValue, _ => 0);
        commit = Fill(page, after);
        return page.Records;
    }

    /// <inheritdoc/>
    public long Fill(RecordPage<RegisterKey, RegisterRecord> page, RegisterKey? after)
    {
        var overlay = new UnsyncedOverlay<RegisterKey, RegisterRecord>(
            page, _unsynced.Where(change => !(change.Key <= after)).Select(change => (change.Key, change.Value)));
        if (!_isCleared)
            ScanDisk("", after, (key, value) => overlay.Add(key, Decode(key, value.ToArray())));
        overlay.End();
        return Unsynced > 0 ? OpenCommit : 0;
    }

    /// <summary>Lists durable keys in order. Thread-safe.</summary>
    /// <param name="prefix">The key prefix.</param>
    /// <param name="after">The key to continue after, or null for the first page.</param>
    /// <param name="limit">The maximum number of keys.</param>
    public IReadOnlyList<RegisterKey> ListKeys(string prefix, RegisterKey? after, int limit)
    {
        List<RegisterKey> keys = [];
        ScanDisk(prefix, after, (key, _) =>
        {
            keys.Add(key);
            return keys.Count < limit;
        });
        return keys;
    }

    /// <summary>Reads a page of durable registers in key order. Thread-safe.</summary>
    /// <param name="prefix">The key prefix.</param>
    /// <param name="after">The key to continue after, or null for the first page.</param>
    /// <param name="limit">The maximum number of registers. Large ones end the page early.</param>
    /// <param name="select">Projects each register.</param>
    /// <returns>The page and the next cursor, which is null after the last page.</returns>
    public (IReadOnlyList<T> Page, RegisterKey? Through) List<T>(string prefix, RegisterKey? after, int limit, Func<RegisterKey, RegisterState, T> select)
    {
        var page = new RecordPage<RegisterKey, byte[]>(limit, ListBytes, encoded => encoded.Length);
        ScanDisk(prefix, after, (key, value) => page.Add(key, value.ToArray()));
        return ([.. page.Records.Select(pair => select(pair.Key, RegisterState.Decode(Decode(pair.Key, pair.Value).State)))], page.Through);
    }

    private void ScanDisk(string prefix, RegisterKey? after, Func<RegisterKey, ReadOnlySpan<byte>, bool> visit)
    {
        var first = Encoding.UTF8.GetBytes(prefix);
        var cursor = after is { } key ? AcceptorEncoding.Key(key) : [];
        _registers.Scan(cursor.AsSpan().SequenceCompareTo(first) > 0 ? cursor : first, (found, value) =>
            found.StartsWith(first) && (found.SequenceEqual(cursor) || visit(AcceptorEncoding.Key(found), value)));
    }

    private static RegisterRecord Decode(RegisterKey key, ReadOnlyMemory<byte> encoded)
    {
        try
        {
            return AcceptorEncoding.DecodeRecord(encoded);
        }
        catch (FormatException e)
        {
            throw new StorageFailedException($"The record of register '{key}' cannot be read: {e.Message}", mayHaveBeenWritten: false, e);
        }
    }
}
