using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Storing;

namespace ActorDist.Core.Quorum.Repairing;

/// <summary>
/// Builds the hash trees by scanning the disk, one page per step. Objects for which this replica is no longer a primary become hints for
/// their new primaries. Before the scan, hints for leaving replicas are copied to the new primaries.
/// </summary>
internal sealed class ForestBuilder(IQuorumPort port, QuorumReplicaOptions options, IQuorumStore store, HashForest trees, LocalCopies copies)
{
    /// <summary>Requests wait while a page is read.</summary>
    private const int PageBytes = 1024 * 1024;

    private readonly Queue<ReplicaId> _leaving = new();
    private QuorumKey? _cursor;

    public long NextWake => trees.IsBuilt || port.Placement.Members.Count == 0 ? long.MaxValue : port.Now.Elapsed;

    public void Restart()
    {
        _cursor = null;
        _leaving.Clear();
        foreach (var target in store.Hints.Keys.Order())
        {
            if (port.Placement.Contains(target) && port.Placement.New.IndexOf(target) < 0)
                _leaving.Enqueue(target);
        }

        trees.Reset(port.Placement);
    }

    public void Wake()
    {
        if (trees.IsBuilt || port.Placement.Members.Count == 0)
            return;
        if (_leaving.TryPeek(out var leaving))
            ShareHints(leaving);
        else
            CountObjects();
    }

    /// <summary>Moves a misplaced object or hint to hints for the key's primaries, in one commit.</summary>
    public void Move(ReplicaId? hintFor, QuorumKey key, QuorumRecord record)
    {
        Share(key, record.Object);
        copies.Remove(hintFor, key);
    }

    /// <summary>Merges an object into a hint for each of its primaries, or into the local copy if this replica is one.</summary>
    public void Share(QuorumKey key, VersionedObject value)
    {
        foreach (var primary in port.Placement.New.PreferenceList(key).Take(options.Buckets.Of(key).N))
            copies.Absorb(primary.Id == options.Self ? null : primary.Id, key, value);
    }

    private void CountObjects()
    {
        var previous = store.Meta.Layout ?? options.Buckets.LayoutOn(port.Placement.Old);
        var page = store.Page(hintFor: null, _cursor, options.BuildPage, PageBytes, out _);
        foreach (var (key, record) in page.Records)
        {
            trees.Count(key, record.Object.Digest);
            if (!port.Placement.IsPrimary(key, options.Self, options.Buckets.Of(key).N))
                PassOn(key, record, previous);
            _cursor = key;
        }

        if (page.IsFull)
            return;

        trees.Complete();

        // While two rings are active, the old primaries still have their objects.
        var layout = port.Placement.IsMoving ? previous : options.Buckets.LayoutOn(port.Placement.New);
        store.SaveMeta(store.Meta with { Layout = layout });
    }

    /// <summary>
    /// Gives an object to its primaries. If this replica was not one of them before either, then a request with a larger n put the copy
    /// here. That request was acknowledged with this copy, so it stays.
    /// </summary>
    private void PassOn(QuorumKey key, QuorumRecord record, CopyLayout previous)
    {
        var isExtraCopy = port.Placement.Contains(options.Self) && !previous.IsPrimary(key, options.Self);
        if (isExtraCopy)
            Share(key, record.Object);
        else
            Move(hintFor: null, key, record);
    }

    /// <summary>
    /// Copies a leaving replica's hints to the new primaries. The originals stay, because reads use them while both rings are active.
    /// </summary>
    private void ShareHints(ReplicaId leaving)
    {
        var page = store.Page(leaving, _cursor, options.BuildPage, PageBytes, out _);
        foreach (var (key, record) in page.Records)
        {
            Share(key, record.Object);
            _cursor = key;
        }

        if (page.IsFull)
            return;
        _leaving.Dequeue();
        _cursor = null;
    }
}
