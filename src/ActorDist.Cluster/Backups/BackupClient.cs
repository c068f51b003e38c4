using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Backups;

/// <summary>Writes, checks and restores backups of the whole cluster from this node.</summary>
internal sealed class BackupClient(
    ReplicaEngine engine,
    RegisterSnapshots snapshots,
    RegisterPart registers,
    ObjectPart objects,
    IReadOnlyList<IBackupPart> crdtParts,
    VersionFloor floor,
    RestoreNotes notes,
    CrdtCatchUp crdts,
    TimeProvider time)
    : IBackups
{
    private readonly IBackupPart[] _parts = [registers, objects, .. crdtParts];

    /// <inheritdoc/>
    public async Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        RequireReady();
        await using var file = new BackupWriter(to, engine.Cluster!, time.GetUtcNow(), objects.Missing, progress);
        var isSnapshot = await snapshots.TryReadAsync(file.Add, cancellation);
        if (!isSnapshot)
            await WriteAsync(registers);

        // After the registers, so that the backup has every CRDT change whose idempotency record it has.
        string[] missing = [.. await CatchUpAsync(cancellation), .. objects.Missing];
        foreach (var part in crdtParts.Prepend(objects))
            await WriteAsync(part);
        return file.End(new Schema.Footer
        {
            Ended = time.GetUtcNow().ToUnixTimeMilliseconds(),
            Floor = await floor.ReadAsync(),
            Snapshot = isSnapshot,
            Missing = { missing },
        });

        async Task WriteAsync(IBackupPart part)
        {
            await foreach (var entry in part.ReadAsync(cancellation))
                file.Add(entry);
        }
    }

    /// <inheritdoc/>
    public async Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        (await CheckAsync(from, new RestoreOptions(), progress, cancellation)).Report;

    /// <inheritdoc/>
    public Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        RestoreAsync(from, new RestoreOptions(), progress, cancellation);

    /// <inheritdoc/>
    public async Task<RestoreReport> RestoreAsync(
        Stream from, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        RequireReady();

        // The file is read twice, so that nothing is restored from a backup that is damaged near its end.
        await using var copy = from.CanSeek ? null : await BackupFile.CopyAsync(from, cancellation);
        from = copy ?? from;
        var start = from.Position;
        var (backup, highestVersion, leases) = await CheckAsync(from, options, progress: null, cancellation);
        from.Position = start;

        // A CRDT that this node has not heard of yet would be created a second time.
        await CatchUpAsync(cancellation);
        var restored = notes.Restored(backup.Cluster, backup.Began.ToUnixTimeMilliseconds());
        var origin = string.Equals(backup.Cluster, engine.Cluster, StringComparison.Ordinal) ? BackupOrigin.ThisCluster
            : await notes.HasAsync(restored) ? BackupOrigin.RestoredBefore
            : BackupOrigin.OtherCluster;
        if (origin is BackupOrigin.OtherCluster && !options.DryRun)
        {
            var version = VersionFloor.Above(highestVersion, time.GetUtcNow());
            await floor.RaiseAsync(version, cancellation);
            await registers.RaiseVersionsAsync(version, cancellation);
        }

        var (batch, count) = (new RestoreBatch(new RestorePlan(origin, backup.Ended, options), cancellation), new EntryCount(progress));
        await foreach (var entry in BackupFile.ReadAsync(from, cancellation))
        {
            if (PartOf(entry) is not { } part)
                continue;
            if (options.Selects(BackupFile.KeyOf(entry)))
                await batch.AddAsync(part, entry);
            count.Add(entry);
        }

        await batch.FlushAsync();
        if (!options.DryRun)
        {
            await registers.EvictOrphansAsync(leases, cancellation);
            await objects.SettleAsync(0, cancellation);
            if (origin is BackupOrigin.OtherCluster && !options.IsSelective)
                await notes.AddAsync(restored);
        }

        return new RestoreReport(backup, batch.Restored, batch.Kept) { Changes = batch.Changes, Unlisted = batch.Unlisted };
    }

    private IBackupPart? PartOf(Schema.Entry entry) => Array.Find(_parts, part => part.Has(entry));

    private async Task<(BackupReport Report, long HighestVersion, List<(RegisterKey, string)> Leases)> CheckAsync(
        Stream from, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        var (header, footer, count, highest) = (new Schema.Header(), new Schema.Footer(), new EntryCount(progress), 0L);
        var unmatched = options.Keys.Concat(options.Prefixes).ToHashSet(StringComparer.Ordinal);
        List<(RegisterKey, string)> leases = [];
        HashSet<(string, BucketMode)> modes = [];
        await foreach (var entry in BackupFile.ReadAsync(from, cancellation))
        {
            (header, footer) = (entry.Header ?? header, entry.Footer ?? footer);
            if (PartOf(entry) is not { } part)
                continue;
            count.Add(entry);
            var key = BackupFile.KeyOf(entry);
            try
            {
                var state = entry.Register is null ? null : RegisterState.Decode(entry.Register.State.Memory);
                highest = Math.Max(highest, state?.Version ?? 0);
                if (!options.Selects(key))
                    continue;
                part.Check(entry);
                if (part.HasValue(entry))
                    unmatched.ExceptWith(options.Matches(key));
                if (entry.Object is not null)
                    modes.Add(ObjectPart.ModeOf(entry));
                if (state is not null)
                    leases.AddRange(registers.LeasesIn(new RegisterKey(key), state));
            }
            catch (FormatException e)
            {
                throw new BackupException($"This node cannot restore '{key}': {e.Message}.", e);
            }
        }

        if (count.Value != new BackupProgress(footer.Registers, footer.Objects, footer.Replicated))
            throw new BackupException("The backup is damaged: its entries do not match the counts at its end.");
        objects.CheckModes(modes);
        return unmatched.Count == 0
            ? (BackupFile.ReportOf(header, footer), Math.Max(highest, footer.Floor), leases)
            : throw new BackupException(
                $"The backup has no value for '{string.Join("', '", unmatched)}'. Nothing was restored. A key starts with its kind, "
                + "as in register/town, queue/orders or quorum/cart/alice. If it was already deleted, use an older backup.");
    }

    private async Task<IReadOnlyList<string>> CatchUpAsync(CancellationToken cancellation)
    {
        try
        {
            return await crdts.WithAllAsync(cancellation);
        }
        catch (CrdtUnansweredException e)
        {
            throw new BackupException($"Nothing was done: {e.Message}.", e);
        }
    }

    private void RequireReady()
    {
        if (engine.WaitingFor is { } reason)
            throw new BackupException($"The node is not ready: {reason}.");
    }
}
