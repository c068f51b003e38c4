namespace ActorDist.Core.Consensus.Accepting;

/// <summary>
/// A replica's storage. Reads return the last saved value, even if it is not durable yet. Writes return the number of their group commit.
/// Commits are numbered from 1 and become durable in order. The store's owner syncs them and then calls <see cref="Replica.Durable"/>. If a
/// commit fails, the node must stop, because the disk's state is unknown.
/// </summary>
internal interface IAcceptorStore
{
    /// <summary>Number of the last commit that is durable.</summary>
    long DurableCommit { get; }

    /// <summary>The replica's metadata, as last saved.</summary>
    ReplicaMeta Meta { get; }

    /// <summary>Whether the disk is full. If so, optional background writes are skipped.</summary>
    bool IsFull => false;

    /// <summary>Reads a register as last saved.</summary>
    /// <param name="key">The register's key.</param>
    /// <param name="commit">The commit that makes it durable, or any number not above <see cref="DurableCommit"/> if it is.</param>
    /// <returns>Null when there is no record, or it was removed.</returns>
    RegisterRecord? Load(RegisterKey key, out long commit);

    /// <summary>Saves a register, or removes it.</summary>
    /// <returns>The commit that will make the change durable.</returns>
    long Save(RegisterKey key, RegisterRecord? record);

    /// <summary>Removes all registers and keeps the metadata.</summary>
    /// <returns>The commit that will make the change durable.</returns>
    long Clear();

    /// <summary>Saves the replica's metadata.</summary>
    /// <returns>The commit that will make the change durable.</returns>
    long SaveMeta(ReplicaMeta meta);

    /// <summary>Reads registers as last saved, in key order.</summary>
    /// <param name="after">The exclusive start key, or null to start at the beginning.</param>
    /// <param name="limit">The maximum number of registers.</param>
    /// <param name="commit">The commit that makes all of them durable.</param>
    IReadOnlyList<KeyValuePair<RegisterKey, RegisterRecord>> Scan(RegisterKey? after, int limit, out long commit);

    /// <summary>Reads as <see cref="Scan"/> does, until a page is full. A store on a disk should read no further than that.</summary>
    /// <returns>The commit that makes all of the page durable.</returns>
    long Fill(RecordPage<RegisterKey, RegisterRecord> page, RegisterKey? after)
    {
        var records = Scan(after, page.Limit, out var commit);
        foreach (var (key, record) in records)
            page.Add(key, record);
        return commit;
    }
}
