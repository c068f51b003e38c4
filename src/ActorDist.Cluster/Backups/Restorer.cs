using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;

namespace ActorDist.Cluster.Backups;

/// <summary>The steps of a restore: verify the file, check for conflicts, fence the lost cluster, write the data, then write the records.</summary>
internal sealed class Restorer(
    ReplicaEngine engine,
    ConsensusClient clients,
    BackupStores stores,
    VersionFloor floor,
    RestoreNotes notes,
    IRestoredGroups? groups,
    TimeProvider time)
{
    /// <summary>Restores from a seekable stream, which is read several times.</summary>
    public async Task<RestoreReport> RunAsync(Stream from, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        var start = from.Position;
        var contents = await BackupContents.ReadAsync(from, stores, options, progress: null, cancellation);
        var (backup, began) = (contents.Report, contents.Report.Began.ToUnixTimeMilliseconds());

        // Catch up first. Otherwise the restore would recreate a CRDT that exists but has not reached this node yet.
        await stores.CatchUpAsync(cancellation);
        var restored = notes.Restored(backup.Cluster, began);
        var origin = string.Equals(backup.Cluster, engine.Cluster, StringComparison.Ordinal) ? BackupOrigin.ThisCluster
            : await notes.HasAsync(restored) ? BackupOrigin.RestoredBefore
            : BackupOrigin.OtherCluster;
        var isForeign = origin is BackupOrigin.OtherCluster;
        var latest = isForeign && !options.IsSelective ? await notes.ReadAsync(notes.Latest(backup.Cluster)) : null;
        var version = VersionFloor.Above(contents.HighestVersion, time.GetUtcNow());
        var plan = new RestorePlan(origin, backup.Ended, options)
        {
            IsResumed = latest == began,
            IsAwaited = clients.AwaitsRestore,
            MinVersion = isForeign && options.IsSelective ? version : 0,
            CrdtConflict = contents.HasStoreRecords ? Conflict.Dependent : Conflict.Independent,
        };
        var guard = isForeign ? new RestoreGuard(stores, contents, plan, plan.IsResumed ? null : latest, cancellation) : null;
        if (guard is not null)
            await guard.CheckAsync(Entries(areRecords: false).Where(IsSelected));
        if (isForeign && !options.DryRun)
        {
            await stores.Registers.RaiseKeyHorizonAsync(contents.KeyHorizon);
            await floor.RaiseAsync(version, cancellation);
            if (!options.IsSelective)
                await BeginAsync(backup, latest, version, cancellation);
            if (!options.IsSelective || await Entries(areRecords: false).AnyAsync(IsSelectedGroup, cancellation))
                await notes.AddAsync(notes.HoldsAllGroups);
        }

        // Records come last, so that an interrupted restore leaves none without its effect.
        var (batch, count) = (new RestoreBatch(plan, cancellation) { Guard = guard }, new EntryCount(progress));
        await WriteAsync(areRecords: false);
        if (!options.DryRun && stores.Objects is { } objects)
            await objects.SettleAsync(0, cancellation);
        await WriteAsync(areRecords: true);
        if (!options.DryRun)
            await stores.Registers.EvictOrphansAsync(contents.Leases, cancellation);
        if (options is { DryRun: false, IsSelective: false })
        {
            if (isForeign)
                await notes.AddAsync(restored);
            if (origin is not BackupOrigin.ThisCluster || clients.AwaitsRestore)
                await notes.AddAsync(notes.Opened);
            clients.AwaitsRestore = false;
        }

        return new RestoreReport(backup, batch.Restored, batch.Kept)
        {
            Changes = batch.Changes,
            Unlisted = batch.Unlisted,
            HoldsGroups = await HoldsGroupsAsync(plan, cancellation),
        };

        bool IsSelected(Schema.Entry entry) => options.Selects(BackupFile.KeyOf(entry));

        bool IsSelectedGroup(Schema.Entry entry) => IsSelected(entry) && groups?.IsGroup(BackupFile.KeyOf(entry)) is true;

        IAsyncEnumerable<Schema.Entry> Entries(bool areRecords)
        {
            from.Position = start;
            return BackupFile.ReadAsync(from, cancellation)
                .Where(entry => stores.PartOf(entry) is not null && areRecords == (stores.RecordKindOf(entry) is not null));
        }

        async Task WriteAsync(bool areRecords)
        {
            await foreach (var entry in Entries(areRecords).WithCancellation(cancellation))
            {
                if (IsSelected(entry))
                    await batch.AddAsync(stores.PartOf(entry)!, entry);
                count.Add(entry);
            }

            await batch.FlushAsync();
        }
    }

    private async Task<bool> HoldsGroupsAsync(RestorePlan plan, CancellationToken cancellation) =>
        await notes.HasAsync(notes.HoldsAllGroups) && (plan.IsAwaited || (groups is not null && await groups.AnyHeldAsync(cancellation)));

    /// <summary>
    /// Records the start of the restore and fences the lost cluster. Afterwards, every fencing token that a renewable session holds is
    /// above the lost cluster's tokens.
    /// </summary>
    private async Task BeginAsync(BackupReport backup, long? latest, long version, CancellationToken cancellation)
    {
        if (!await notes.SwapAsync(notes.Latest(backup.Cluster), latest, backup.Began.ToUnixTimeMilliseconds()))
            throw new BackupException("Nothing was restored: another backup of the same cluster is being restored. Wait for its result.");
        await stores.Registers.RaiseVersionsAsync(version, cancellation);
        await stores.Registers.RevokeSessionsAsync(cancellation);
    }
}
