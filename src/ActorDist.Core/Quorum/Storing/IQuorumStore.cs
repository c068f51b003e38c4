using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>
/// A quorum replica's storage. Reads return the last saved value, even if it is not durable yet. Writes return the number of their group
/// commit. Commits are atomic, numbered from 1 and become durable in order. All writes of one step share a commit. The store's owner syncs
/// it and then calls <see cref="QuorumReplica.Durable"/>. If a commit fails, the node must stop, because the disk's state is unknown.
/// </summary>
internal interface IQuorumStore
{
    /// <summary>Number of the last commit that is durable.</summary>
    long DurableCommit { get; }

    /// <summary>The replica's metadata, as last saved.</summary>
    QuorumMeta Meta { get; }

    /// <summary>Replicas that hints are kept for, with the number of hints.</summary>
    IReadOnlyDictionary<ReplicaId, long> Hints { get; }

    /// <summary>Reads an object as last saved.</summary>
    /// <param name="hintFor">The primary for which it is kept as a hint; null for this replica's own objects.</param>
    /// <param name="key">The object's key.</param>
    /// <param name="commit">The commit that makes it durable, or any number not above <see cref="DurableCommit"/> if it is.</param>
    /// <returns>Null when there is none, or it was removed.</returns>
    QuorumRecord? Load(ReplicaId? hintFor, QuorumKey key, out long commit);

    /// <summary>Saves an object, or removes it.</summary>
    /// <param name="hintFor">The primary for which it is kept as a hint; null for this replica's own objects.</param>
    /// <param name="key">The object's key.</param>
    /// <param name="record">The object; null to remove it.</param>
    /// <returns>The commit that will make the change durable.</returns>
    long Save(ReplicaId? hintFor, QuorumKey key, QuorumRecord? record);

    /// <summary>Reads objects as last saved, in the order of keys.</summary>
    /// <param name="hintFor">The primary for which they are kept as hints; null for this replica's own objects.</param>
    /// <param name="firstHash">Only keys whose hash is not below this.</param>
    /// <param name="lastHash">Only keys whose hash is not above this.</param>
    /// <param name="after">Only keys after this one; null for the start.</param>
    /// <param name="limit">The maximum number of results.</param>
    /// <param name="commit">The commit that makes all of them durable.</param>
    IReadOnlyList<KeyValuePair<QuorumKey, QuorumRecord>> Scan(
        ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after, int limit, out long commit);

    /// <summary>Reads as <see cref="Scan"/> does, until a page is full. A store on a disk should read no further than that.</summary>
    /// <returns>The commit that makes all of the page durable.</returns>
    long Fill(RecordPage<QuorumKey, QuorumRecord> page, ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after)
    {
        var records = Scan(hintFor, firstHash, lastHash, after, page.Limit, out var commit);
        foreach (var (key, record) in records)
            page.Add(key, record);
        return commit;
    }

    /// <summary>Saves the replica's metadata.</summary>
    /// <returns>The commit that will make the change durable.</returns>
    long SaveMeta(QuorumMeta meta);
}
