using System.Runtime.InteropServices;
using ActorDist.Cluster.Storage;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Storing;
using Google.Protobuf;

namespace ActorDist.Cluster.Quorum.Storing;

/// <summary>
/// Stores a quorum replica's objects, hints and metadata in three column families. Changes are buffered until <see cref="Sync"/> writes
/// them as one durable batch. Not thread-safe.
/// </summary>
internal sealed class QuorumStore : IQuorumStore
{
    private const string ObjectFamily = "quorum";
    private const string HintFamily = "quorum-hints";
    private const string ReplicaFamily = "quorum-replica";
    private const long RecentBytes = 8 * 1024 * 1024;
    private static readonly byte[] MetaKey = "meta"u8.ToArray();
    private static readonly byte[] LayoutKey = "layout"u8.ToArray();

    private readonly INodeStorage _storage;
    private readonly IColumnFamily _objects;
    private readonly IColumnFamily _hints;
    private readonly IColumnFamily _replica;
    private readonly Dictionary<ReplicaId, long> _hintCounts = [];
    private readonly Dictionary<Place, QuorumRecord?> _unsynced = [];
    private readonly RecentRecords<Place> _recent = new(RecentBytes);
    private bool _isMetaUnsynced;

    /// <summary>Opens the store.</summary>
    /// <exception cref="DataDirectoryException">The replica's stored state cannot be read.</exception>
    public QuorumStore(INodeStorage storage)
    {
        _storage = storage;
        _objects = storage.OpenColumnFamily(ObjectFamily);
        _hints = storage.OpenColumnFamily(HintFamily);
        _replica = storage.OpenColumnFamily(ReplicaFamily);
        try
        {
            Meta = _replica.Get(MetaKey) is { } meta ? QuorumMetaEncoding.Decode(meta) : QuorumMeta.New;
            if (_replica.Get(LayoutKey) is { } layout)
                Meta = Meta with { Layout = CopyLayoutEncoding.Decode(layout) };
        }
        catch (Exception e) when (e is FormatException or InvalidProtocolBufferException)
        {
            throw new DataDirectoryException($"The quorum replica's state on disk cannot be read: {e.Message}", e);
        }

        _hints.Scan(from: [], (key, _) =>
        {
            CollectionsMarshal.GetValueRefOrAddDefault(_hintCounts, QuorumKeys.TargetOf(key), out var _)++;
            return true;
        });
    }

    /// <inheritdoc/>
    public long DurableCommit { get; private set; }

    /// <inheritdoc/>
    public QuorumMeta Meta { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyDictionary<ReplicaId, long> Hints => _hintCounts;

    /// <summary>The reason to reject writes, or null if there is enough free space.</summary>
    public string? Shortage => _storage.Shortage;

    /// <summary>Changes that wait for <see cref="Sync"/>.</summary>
    public int Unsynced => _unsynced.Count + (_isMetaUnsynced ? 1 : 0);

    public IEnumerable<QuorumKey> UnsyncedKeys => _unsynced.Keys.Select(place => place.Key);

    private long OpenCommit => DurableCommit + 1;

    /// <summary>Makes all buffered changes durable.</summary>
    /// <exception cref="StorageFailedException">The disk's state is unknown, and the node must stop.</exception>
    public void Sync()
    {
        var batch = new StorageBatch();
        foreach (var (place, record) in _unsynced)
        {
            var (family, key) = (FamilyOf(place.HintFor), QuorumKeys.Encode(place.HintFor, place.Key));
            var encoded = record is null ? null : QuorumRecordEncoding.Encode(record);

            // Caching before the commit is safe, because a failed commit stops the node.
            _recent.Keep(place, encoded);
            if (encoded is null)
                batch.Delete(family, key);
            else
                batch.Put(family, key, encoded);
        }

        if (_isMetaUnsynced)
            batch.Put(_replica, MetaKey, QuorumMetaEncoding.Encode(Meta));
        if (_isMetaUnsynced && Meta.Layout is { } layout)
            batch.Put(_replica, LayoutKey, CopyLayoutEncoding.Encode(layout));
        _storage.Commit(batch);
        DurableCommit++;
        _unsynced.Clear();
        _isMetaUnsynced = false;
    }

    /// <inheritdoc/>
    public QuorumRecord? Load(ReplicaId? hintFor, QuorumKey key, out long commit)
    {
        var place = new Place(hintFor, key);
        if (_unsynced.TryGetValue(place, out var record))
        {
            commit = OpenCommit;
            return record;
        }

        commit = 0;
        // Most nodes have no hints, so check the in-memory counts before reading the disk.
        if (hintFor is { } target && !_hintCounts.ContainsKey(target))
            return null;
        if (!_recent.TryGet(place, out var encoded))
        {
            encoded = FamilyOf(hintFor).Get(QuorumKeys.Encode(hintFor, key));
            _recent.Keep(place, encoded);
        }

        return encoded is null ? null : Decode(key, encoded);
    }

    /// <inheritdoc/>
    public long Save(ReplicaId? hintFor, QuorumKey key, QuorumRecord? record)
    {
        if (hintFor is { } target)
            Count(target, (record is null ? 0 : 1) - (Load(hintFor, key, out _) is null ? 0 : 1));
        _unsynced[new Place(hintFor, key)] = record;
        return OpenCommit;
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyValuePair<QuorumKey, QuorumRecord>> Scan(
        ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after, int limit, out long commit)
    {
        var page = ObjectPages.Of(limit, long.MaxValue);
        commit = Fill(page, hintFor, firstHash, lastHash, after);
        return page.Records;
    }

    /// <inheritdoc/>
    public long Fill(RecordPage<QuorumKey, QuorumRecord> page, ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after)
    {
        var overlay = new UnsyncedOverlay<QuorumKey, QuorumRecord>(page, _unsynced
            .Where(change => change.Key.HintFor == hintFor)
            .Select(change => (change.Key.Key, change.Value))
            .Where(change => change.Key.Hash >= firstHash && change.Key.Hash <= lastHash && !(change.Key <= after)));
        var prefix = hintFor is null ? 0 : QuorumKeys.TargetBytes;
        var cursor = after is { } key && key.Hash >= firstHash ? QuorumKeys.Encode(hintFor, key) : [];
        var start = cursor.Length > 0 ? cursor : QuorumKeys.EncodeStart(hintFor, firstHash);
        FamilyOf(hintFor).Scan(start, (encoded, value) =>
        {
            if (hintFor is { } target && QuorumKeys.TargetOf(encoded) != target || QuorumKeys.HashOf(encoded[prefix..]) > lastHash)
                return false;
            if (encoded.SequenceEqual(cursor))
                return true;
            var stored = KeyOf(encoded[prefix..]);
            return overlay.Add(stored, Decode(stored, value.ToArray()));
        });
        overlay.End();
        return Unsynced > 0 ? OpenCommit : 0;
    }

    /// <inheritdoc/>
    public long SaveMeta(QuorumMeta meta)
    {
        Meta = meta;
        _isMetaUnsynced = true;
        return OpenCommit;
    }

    private static QuorumKey KeyOf(ReadOnlySpan<byte> encoded)
    {
        try
        {
            return QuorumKeys.Decode(encoded);
        }
        catch (FormatException e)
        {
            throw new StorageFailedException($"A key of the quorum store cannot be read: {e.Message}", mayHaveBeenWritten: false, e);
        }
    }

    private static QuorumRecord Decode(QuorumKey key, byte[] encoded)
    {
        try
        {
            return QuorumRecordEncoding.DecodeInPlace(encoded);
        }
        catch (FormatException e)
        {
            throw new StorageFailedException($"The record of object '{key}' cannot be read: {e.Message}", mayHaveBeenWritten: false, e);
        }
    }

    private IColumnFamily FamilyOf(ReplicaId? hintFor) => hintFor is null ? _objects : _hints;

    private void Count(ReplicaId target, int change)
    {
        if (change == 0)
            return;
        var count = _hintCounts.GetValueOrDefault(target) + change;
        if (count == 0)
            _hintCounts.Remove(target);
        else
            _hintCounts[target] = count;
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Place(ReplicaId? HintFor, QuorumKey Key);
}
