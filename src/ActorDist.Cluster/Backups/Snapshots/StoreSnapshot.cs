using System.Collections.Concurrent;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Crdts;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>
/// Reads the quorum store and the CRDTs for one backup. If a keyed write is about to change an object that the scan has not reached, the
/// object is read early and kept in memory until its turn.
/// </summary>
internal sealed class StoreSnapshot
{
    public const string QuorumPrefix = "quorum/";

    private const int CrdtsAtOnce = 16;
    private const long MaxEarlyBytes = 128 * 1024 * 1024;
    private const int OverheadBytes = 256;

    private readonly TaskCompletionSource _cut = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private readonly Dictionary<QuorumKey, Task<Schema.Entry?>> _early = [];
    private readonly Lazy<Task<ILookup<string, Lazy<Task<Schema.Entry?>>>>> _crdts;
    private readonly ConcurrentDictionary<string, bool> _missing = new(StringComparer.Ordinal);
    private readonly BackupStores _stores;
    private readonly CancellationToken _cancellation;
    private QuorumKey? _scanned;
    private bool _hasScanEnded;
    private long _earlyBytes;

    public StoreSnapshot(BackupStores stores, CancellationToken cancellation) =>
        (_stores, _cancellation, _crdts) = (stores, cancellation, new(ListCrdtsAsync));

    /// <summary>The nodes whose objects or CRDTs were not all read.</summary>
    public IEnumerable<string> Missing => _missing.Keys.Order(StringComparer.Ordinal);

    /// <summary>Call it once new idempotency records can no longer enter the backup.</summary>
    public void OnRegistersCut() => _cut.TrySetResult();

    /// <summary>Completes when a write to <c>quorum/BUCKET/KEY</c> or <c>crdt/NAME</c> can no longer enter the backup.</summary>
    /// <exception cref="BackupException">The write must wait for the scan, or the object cannot be read.</exception>
    public async Task SaveAsync(string key)
    {
        await _cut.Task;
        if (key.StartsWith(CrdtName.Prefix, StringComparison.Ordinal))
            await Task.WhenAll((await _crdts.Value)[key[CrdtName.Prefix.Length..]].Select(entry => entry.Value));
        else if (key.StartsWith(QuorumPrefix, StringComparison.Ordinal))
            await SaveObjectAsync(new QuorumKey(key[QuorumPrefix.Length..]));
    }

    public async Task ReadAsync(Action<Schema.Entry> write)
    {
        var crdts = await _crdts.Value;
        await foreach (var scanned in _stores.Objects?.ReadAsync(_cancellation, AddMissing) ?? AsyncEnumerable.Empty<Schema.Entry>())
        {
            Task<Schema.Entry?>? early;
            lock (_lock)
            {
                _scanned = new QuorumKey(scanned.Object.Key);
                early = _early.GetValueOrDefault(_scanned.Value);
            }

            // An early read stays listed until it has ended, because further writes must wait for it too.
            var entry = early is null ? scanned : await early;
            lock (_lock)
            {
                if (_early.Remove(_scanned.Value))
                    Interlocked.Add(ref _earlyBytes, -SizeOf(entry));
            }

            if (entry is not null)
                write(entry);
        }

        lock (_lock)
            _hasScanEnded = true;
        foreach (var some in _early.Values.Concat(crdts.SelectMany(parts => parts).Select(entry => entry.Value)).Chunk(CrdtsAtOnce))
        {
            foreach (var entry in (await Task.WhenAll(some)).OfType<Schema.Entry>())
                write(entry);
        }
    }

    private static long SizeOf(Schema.Entry? entry) => OverheadBytes + (entry?.CalculateSize() ?? 0);

    private void AddMissing(string node) => _missing[node] = true;

    private Task SaveObjectAsync(QuorumKey key)
    {
        lock (_lock)
        {
            if (_early.TryGetValue(key, out var early))
                return early;
            if (_hasScanEnded || key <= _scanned)
                return Task.CompletedTask;
            if (Interlocked.Read(ref _earlyBytes) > MaxEarlyBytes)
                throw new BackupException("Too many objects have changed ahead of the backup's scan.");
            return _early[key] = ReadEarlyAsync(key);
        }
    }

    private async Task<Schema.Entry?> ReadEarlyAsync(QuorumKey key)
    {
        var entry = await _stores.Objects!.FindAsync(key, AddMissing, _cancellation);
        Interlocked.Add(ref _earlyBytes, SizeOf(entry));
        return entry;
    }

    /// <summary>
    /// Catches up with the other nodes and then lists the CRDTs. Without the catch-up, a write at level <c>local</c> on another node could
    /// be missed.
    /// </summary>
    private async Task<ILookup<string, Lazy<Task<Schema.Entry?>>>> ListCrdtsAsync()
    {
        // The catch-up does not ask unreachable replicas.
        List<string> skipped = [.. _stores.Objects?.Missing ?? []];
        skipped.AddRange(await _stores.CatchUpAsync(_cancellation));
        skipped.AddRange(_stores.Objects?.Missing ?? []);
        skipped.ForEach(AddMissing);
        return (await _stores.ListCrdtsAsync(_cancellation))
            .ToLookup(crdt => crdt.Name, crdt => new Lazy<Task<Schema.Entry?>>(crdt.ReadAsync), StringComparer.Ordinal);
    }
}
