using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts;

/// <summary>
/// Maps the names of this node's CRDTs to their types. A name has two types only if two nodes created it concurrently. Both CRDTs then
/// exist, and clients must specify the type.
/// </summary>
internal sealed class CrdtCatalogue(ActorSystem system)
{
    /// <summary>When creating CRDTs, a cache miss refreshes the catalogue at most this often.</summary>
    private static readonly TimeSpan Freshness = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, ImmutableList<CrdtType>> _types = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<CrdtName, bool> _operations = new();
    private readonly DurableKeys _keys = DurableKeys.Get(system);
    private readonly Lock _gate = new();
    private long _lookedAt;
    private int _seen;

    /// <summary>The operation-based CRDTs that are not deleted.</summary>
    internal IEnumerable<CrdtName> Operations => _operations.Keys;

    /// <summary>The number of deleted operation-based CRDTs, set by their actor.</summary>
    internal int OperationTombstones { get; set; }

    /// <summary>The number of tombstones of all CRDTs. They are kept for ever, so that no replica can bring deleted data back.</summary>
    internal int Tombstones => _keys.Count - _keys.Live + OperationTombstones;

    /// <summary>Returns the types of the CRDTs with this name.</summary>
    /// <param name="name">The name.</param>
    /// <param name="isMade">Whether the caller creates the CRDT if it is missing. A slightly stale answer is then acceptable.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public async Task<IReadOnlyList<CrdtType>> TypesOfAsync(string name, bool isMade, CancellationToken cancellation)
    {
        if (_types.TryGetValue(name, out var known) && !known.IsEmpty)
            return known;
        if (_keys.Count > DurableKeys.Few)
            TakeNews();
        else if (!isMade || Stopwatch.GetElapsedTime(Interlocked.Read(ref _lookedAt)) > Freshness)
            await LookAsync(cancellation);
        return _types.TryGetValue(name, out known) ? known : [];
    }

    /// <summary>Returns the types of a name, including all that this node has acknowledged, without asking the replicator.</summary>
    internal IReadOnlyList<CrdtType> StoredTypesOf(string name)
    {
        TakeNews();
        return _types.TryGetValue(name, out var known) ? known : [];
    }

    /// <summary>Refreshes the catalogue from the replicator and returns all CRDTs.</summary>
    /// <exception cref="CrdtUnansweredException">The replicator did not answer.</exception>
    public async Task<IReadOnlyList<CrdtName>> LookAsync(CancellationToken cancellation)
    {
        Interlocked.Exchange(ref _lookedAt, Stopwatch.GetTimestamp());

        // Copy the names first. A name added during the request may be missing from the reply and must not be removed.
        var known = _types.Keys;
        var names = (await KeysAsync(cancellation)).Select(CrdtName.OfKey).OfType<CrdtName>().ToHashSet();
        names.UnionWith(_operations.Keys);
        foreach (var name in names)
            Add(name);
        foreach (var gone in known.Except(names.Select(name => name.Name), StringComparer.Ordinal))
            _types.TryRemove(gone, out _);
        return [.. names.OrderBy(name => name.Name, StringComparer.Ordinal).ThenBy(name => name.Type.Name, StringComparer.Ordinal)];
    }

    /// <summary>Rejects a new state-based CRDT if the live keys have reached the limit.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT is new and the limit is reached.</exception>
    internal async ValueTask RequireRoomAsync(CrdtName name, int maxKeys, CancellationToken cancellation)
    {
        if (_keys.Live >= maxKeys && !(await TypesOfAsync(name.Name, isMade: false, cancellation)).Contains(name.Type))
        {
            throw new CrdtRefusedException(
                CrdtRefusal.TooLarge,
                $"{name} was not created: state-based CRDTs use {_keys.Live} keys (limit {maxKeys}). "
                    + "Delete one, or raise actordist.crdts.max-keys");
        }
    }

    /// <summary>Updates the catalogue incrementally. With many keys, a full listing would stall the replicator.</summary>
    private void TakeNews()
    {
        lock (_gate)
        {
            foreach (var (key, isDeleted) in _keys.After(_seen))
            {
                _seen++;
                if (CrdtName.OfKey(key) is not { } name)
                    continue;
                if (isDeleted)
                    Remove(name);
                else
                    Add(name);
            }
        }
    }

    private async Task<IEnumerable<string>> KeysAsync(CancellationToken cancellation)
    {
        try
        {
            return (await DistributedData.Get(system).Replicator.Ask<GetKeysIdsResult>(Dsl.GetKeyIds, Patience, cancellation)).Keys;
        }
        catch (AskTimeoutException)
        {
            throw new CrdtUnansweredException("timed out listing this node's CRDTs; nothing was changed");
        }
    }

    /// <summary>Records that a CRDT exists on this node.</summary>
    public void Add(CrdtName name) => _types.AddOrUpdate(
        name.Name, _ => [name.Type], (_, types) => types.Contains(name.Type) ? types : types.Add(name.Type));

    /// <summary>Records an operation-based CRDT. The replicator does not list these.</summary>
    public void AddOperation(CrdtName name)
    {
        _operations.TryAdd(name, true);
        Add(name);
    }

    /// <summary>Removes a deleted operation-based CRDT.</summary>
    public void RemoveOperation(CrdtName name)
    {
        if (_operations.TryRemove(name, out _))
            Remove(name);
    }

    /// <summary>Removes a deleted CRDT.</summary>
    public void Remove(CrdtName name)
    {
        if (_types.TryGetValue(name.Name, out var types))
            _types.TryUpdate(name.Name, types.Remove(name.Type), types);
    }
}
