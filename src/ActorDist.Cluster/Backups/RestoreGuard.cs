using ActorDist.Cluster.Backups.Parts;

namespace ActorDist.Cluster.Backups;

/// <summary>Refuses to restore another cluster's backup if the data in this cluster would leave the result inconsistent.</summary>
/// <param name="stores">This host's stores.</param>
/// <param name="contents">The verified file.</param>
/// <param name="plan">The restore.</param>
/// <param name="earlier">The time of a different backup of the same cluster that was restored here, in Unix milliseconds.</param>
/// <param name="cancellation">Ends the checks.</param>
internal sealed class RestoreGuard(BackupStores stores, BackupContents contents, RestorePlan plan, long? earlier, CancellationToken cancellation)
{
    private const int AtOnce = 64;
    private const int MostNamed = 10;
    private const string Advice = "Restore into a new cluster whose nodes start with --await-restore, or select keys with --key or --prefix.";

    /// <summary>
    /// The lowest severity that rejects the restore. After restoring an older backup, any conflict does, because the current value may be
    /// stale.
    /// </summary>
    private readonly Conflict _refusedFrom = earlier is not null ? Conflict.Independent
        : plan.Options.IsSelective && contents.Records.Count == 0 ? Conflict.Partial
        : Conflict.Dependent;

    /// <summary>Runs before the first write.</summary>
    /// <param name="entries">The selected entries, without idempotency records.</param>
    /// <exception cref="BackupException">The restore is refused.</exception>
    public async Task CheckAsync(IAsyncEnumerable<Schema.Entry> entries)
    {
        if (earlier > contents.Report.Began.ToUnixTimeMilliseconds())
            throw new BackupException($"Nothing was restored: a newer backup of the same cluster was restored here before. {Advice}");
        if (contents.Records.FirstOrDefault(LacksEffects) is { } record)
        {
            throw new BackupException(
                $"Nothing was restored: the selection includes idempotency records ({record.Kind}/) without all the keys that their requests "
                + "may have changed. Leave the records out, or restore the whole backup.");
        }

        // Look for existing keys that this backup lacks. They were deleted between the two backups, and a restore cannot delete them.
        var deleted = earlier is null ? [] : await ExistingAsync();
        var refused = new SortedSet<string>(StringComparer.Ordinal);
        await foreach (var some in entries.Chunk(AtOnce).WithCancellation(cancellation))
        {
            var keys = Array.ConvertAll(some, BackupFile.KeyOf);
            var conflicts = await Task.WhenAll(some.Select(ConflictAsync));
            deleted.ExceptWith(keys);
            refused.UnionWith(keys.Where((_, i) => conflicts[i] >= _refusedFrom));
            if (refused.Count > MostNamed)
                break;
        }

        if ((refused.Count > 0 ? refused : (IReadOnlyCollection<string>)deleted) is { Count: > 0 } named)
        {
            throw new BackupException(
                $"Nothing was restored: this cluster already has other data in {string.Join(", ", named.Take(MostNamed))}"
                + $"{(named.Count > MostNamed ? " and more keys" : "")}. Keeping it could leave a set, a transaction or a recorded request "
                + $"incomplete. {Advice}");
        }
    }

    /// <summary>Checks an entry that was not written, because a client may have used its key since <see cref="CheckAsync"/>.</summary>
    /// <returns>Whether the cluster's own value stays in its place.</returns>
    /// <exception cref="BackupException">The restore must stop before it writes the idempotency records.</exception>
    public async Task<bool> CheckKeptAsync(Schema.Entry entry)
    {
        var conflict = stores.RecordKindOf(entry) is null ? await ConflictAsync(entry) : Conflict.None;
        return conflict < _refusedFrom
            ? conflict is not Conflict.None
            : throw new BackupException($"The restore is incomplete: a client wrote {BackupFile.KeyOf(entry)} while it ran. {Advice}");
    }

    private bool LacksEffects(RecordKind record) =>
        record.EffectKind is { } kind ? contents.UnselectedKinds.Contains(kind) : contents.UnselectedKinds.Count > 0;

    private Task<Conflict> ConflictAsync(Schema.Entry entry) => stores.PartOf(entry)!.ConflictAsync(entry, plan, cancellation);

    private async Task<HashSet<string>> ExistingAsync()
    {
        var keys = await stores.Registers.ExistingAsync(stores.RecordKinds.Select(record => record.Kind), cancellation)
            .ToHashSetAsync(StringComparer.Ordinal, cancellation);
        foreach (var some in (await stores.ListCrdtsAsync(cancellation)).Chunk(AtOnce))
            keys.UnionWith((await Task.WhenAll(some.Select(crdt => crdt.ReadAsync()))).OfType<Schema.Entry>().Select(BackupFile.KeyOf));
        return keys;
    }
}
