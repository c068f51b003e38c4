using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Storing;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>An in-memory quorum store. The test decides when commits become durable, and so which changes a crash loses.</summary>
internal sealed class MemoryQuorumStore : IQuorumStore
{
    private readonly SortedDictionary<Place, (QuorumRecord? Record, long Commit)> _live = new(
        Comparer<Place>.Create((left, right) => (left.IsHint, left.HintFor, left.Key).CompareTo((right.IsHint, right.HintFor, right.Key))));
    private readonly Dictionary<Place, QuorumRecord> _durable = [];
    private readonly Queue<Change> _changes = new();
    private QuorumMeta _durableMeta = QuorumMeta.New;
    private long _open = 1;

    public long DurableCommit { get; private set; }

    public QuorumMeta Meta { get; private set; } = QuorumMeta.New;

    /// <summary>The number of deleted records that scans have skipped. On a real disk, each costs time.</summary>
    public long PassedOver { get; private set; }

    /// <summary>How many records each page took.</summary>
    public List<int> Pages { get; } = [];

    public bool HasUncommitted => _changes.Count > 0;

    public IReadOnlyDictionary<ReplicaId, long> Hints => _live
        .Where(pair => pair.Key.IsHint && pair.Value.Record is not null)
        .GroupBy(pair => pair.Key.HintFor)
        .ToDictionary(group => group.Key, group => (long)group.Count());

    public IEnumerable<KeyValuePair<QuorumKey, QuorumRecord>> Own => _live
        .Where(pair => !pair.Key.IsHint && pair.Value.Record is not null)
        .Select(pair => KeyValuePair.Create(pair.Key.Key, pair.Value.Record!));

    public QuorumRecord? Load(ReplicaId? hintFor, QuorumKey key, out long commit)
    {
        _live.TryGetValue(new Place(hintFor is not null, hintFor ?? default, key), out var entry);
        commit = entry.Commit;
        return entry.Record;
    }

    public long Save(ReplicaId? hintFor, QuorumKey key, QuorumRecord? record)
    {
        var place = new Place(hintFor is not null, hintFor ?? default, key);
        _live[place] = (record, _open);
        _changes.Enqueue(new Change(_open, place, record, Meta: null));
        return _open;
    }

    public long SaveMeta(QuorumMeta meta)
    {
        Meta = meta;
        _changes.Enqueue(new Change(_open, Place: null, Record: null, meta));
        return _open;
    }

    public IReadOnlyList<KeyValuePair<QuorumKey, QuorumRecord>> Scan(
        ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after, int limit, out long commit)
    {
        var found = _live
            .Where(pair => pair.Key.IsHint == hintFor is not null && pair.Key.HintFor == (hintFor ?? default))
            .Where(pair => pair.Key.Key.Hash >= firstHash && pair.Key.Key.Hash <= lastHash)
            .Where(pair => after is not { } cursor || pair.Key.Key > cursor)
            .Where(pair => IsThere(pair.Value.Record))
            .Take(limit)
            .ToArray();
        commit = found.Select(pair => pair.Value.Commit).DefaultIfEmpty().Max();
        return [.. found.Select(pair => KeyValuePair.Create(pair.Key.Key, pair.Value.Record!))];

        bool IsThere(QuorumRecord? record)
        {
            PassedOver += record is null ? 1 : 0;
            return record is not null;
        }
    }

    public long Fill(RecordPage<QuorumKey, QuorumRecord> page, ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after)
    {
        var records = Scan(hintFor, firstHash, lastHash, after, page.Limit, out var commit);
        foreach (var (key, record) in records)
            page.Add(key, record);
        Pages.Add(page.Records.Count);
        return commit;
    }

    /// <summary>Closes the current commit. Later changes go into the next one.</summary>
    public long Seal() => _open++;

    /// <summary>A sealed commit and all before it are on disk.</summary>
    public long Complete(long commit)
    {
        while (_changes.TryPeek(out var change) && change.Commit <= commit)
        {
            _changes.Dequeue();
            if (change.Meta is not null)
                _durableMeta = change.Meta;
            else if (change.Record is null)
                _durable.Remove(change.Place!.Value);
            else
                _durable[change.Place!.Value] = change.Record;
        }

        return DurableCommit = commit;
    }

    public long Commit() => Complete(Seal());

    /// <summary>What is left after a crash.</summary>
    public MemoryQuorumStore AfterCrash()
    {
        var store = new MemoryQuorumStore { Meta = _durableMeta, _durableMeta = _durableMeta };
        foreach (var (place, record) in _durable)
        {
            store._durable.Add(place, record);
            store._live.Add(place, (record, 0));
        }

        return store;
    }

    /// <summary>Simulates a disk that silently loses a key.</summary>
    public void Lose(QuorumKey key)
    {
        var place = new Place(IsHint: false, default, key);
        _live.Remove(place);
        _durable.Remove(place);
    }

    /// <summary>The disk goes back to an older state of a key.</summary>
    public void Restore(QuorumKey key, QuorumRecord record)
    {
        var place = new Place(IsHint: false, default, key);
        _live[place] = (record, 0);
        _durable[place] = record;
    }

    private readonly record struct Place(bool IsHint, ReplicaId HintFor, QuorumKey Key);

    private sealed record Change(long Commit, Place? Place, QuorumRecord? Record, QuorumMeta? Meta);
}
