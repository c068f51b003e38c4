using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;

namespace ActorDist.Cluster.Backups;

/// <summary>Writes, checks and restores backups of the whole cluster from this node.</summary>
internal sealed class BackupClient(
    ReplicaEngine engine,
    ConsensusClient clients,
    RegisterSnapshots snapshots,
    KeyedWriteWatch keyedWrites,
    BackupStores stores,
    VersionFloor floor,
    RestoreNotes notes,
    IRestoredGroups? groups,
    TimeProvider time)
    : IBackups
{
    private const int MostNamed = 3;

    /// <inheritdoc/>
    public Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        SaveAsync(to, key: null, progress, cancellation);

    /// <inheritdoc/>
    public async Task<BackupReport> SaveAsync(Stream to, string? key, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        RequireRestored();

        // Catch up first: keyed CRDT writes block during the snapshot's own catch-up, and this keeps that one short.
        await stores.CatchUpAsync(cancellation);
        await using var file = new BackupWriter(to, engine.Cluster!, time.GetUtcNow(), stores.Objects?.Missing ?? [], progress, key);
        var (others, footer) = (new StoreSnapshot(stores, cancellation), new Schema.Footer());
        var isWatched = await keyedWrites.RunAsync(others, async () =>
        {
            footer.Snapshot = await snapshots.TryReadAsync(file.Add, others.OnRegistersCut, cancellation);
            if (!footer.Snapshot)
            {
                others.OnRegistersCut();
                await foreach (var entry in stores.Registers.ReadAsync(cancellation))
                    file.Add(entry);
            }

            await others.ReadAsync(file.Add);
        });
        footer.Missing.Add(others.Missing);
        footer.ResendSafe = isWatched && footer.Snapshot;
        (footer.Ended, footer.Floor) = (time.GetUtcNow().ToUnixTimeMilliseconds(), await floor.ReadAsync());
        footer.KeyHorizon = await stores.Registers.ReadKeyHorizonAsync();
        return file.End(footer);
    }

    /// <inheritdoc/>
    public async Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        (await BackupContents.ReadAsync(from, stores, new RestoreOptions(), progress, cancellation)).Report;

    /// <inheritdoc/>
    public Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        RestoreAsync(from, new RestoreOptions(), progress, cancellation);

    /// <inheritdoc/>
    public async Task<RestoreReport> RestoreAsync(
        Stream from, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        RequireReady();
        await using var copy = from.CanSeek ? null : await BackupFile.CopyAsync(from, cancellation);
        var report = await new Restorer(engine, clients, stores, floor, notes, time)
            .RunAsync(copy ?? from, options, progress, cancellation);

        // Compare now, because a client's next request would make a matching group differ.
        return groups is not null && !report.HoldsGroups && !options.DryRun && await notes.HasAsync(notes.HoldsDifferingGroups)
            ? report with { HoldsGroups = await groups.ReleaseMatchingAsync(cancellation) }
            : report;
    }

    /// <inheritdoc/>
    public Task FinishRestoreAsync(bool force, CancellationToken cancellation) =>
        force ? ReleaseAsync(cancellation) : FinishRestoreAsync(adopts: false, report: null, cancellation);

    /// <summary>Reports each difference from the cloud. Ends the hold if there is none, or after adopting the servers that run.</summary>
    public async Task FinishRestoreAsync(bool adopts, Action<CloudDifference>? report, CancellationToken cancellation)
    {
        RequireRestored();
        var isHeld = await notes.HasAsync(notes.HoldsAllGroups) || await notes.HasAsync(notes.HoldsDifferingGroups);
        if (isHeld && groups is not null && await groups.CompareAsync(cancellation) is [_, ..] differences)
        {
            foreach (var difference in differences)
                report?.Invoke(difference);
            if (!adopts)
            {
                throw new BackupException(
                    $"The groups stay on hold, because the cloud differs: {string.Join("; ", differences.Take(MostNamed))}"
                    + $"{(differences.Count > MostNamed ? $"; and {differences.Count - MostNamed} more" : "")}. Resend any missing "
                    + "requests. Then add --adopt to keep the servers that run, or --force to let the groups create and delete servers.");
            }

            await groups.AdoptAsync(differences, cancellation);
        }

        await ReleaseAsync(cancellation);
    }

    private async Task ReleaseAsync(CancellationToken cancellation)
    {
        RequireRestored();
        await Task.WhenAll(notes.RemoveAsync(notes.HoldsAllGroups), notes.RemoveAsync(notes.HoldsDifferingGroups)).WaitAsync(cancellation);
    }

    private void RequireRestored()
    {
        RequireReady();
        if (clients.AwaitsRestore)
            throw new BackupException($"Nothing was done: {ConsensusClient.AwaitingRestore}.");
    }

    private void RequireReady()
    {
        if ((engine.WaitingFor ?? stores.Objects?.WaitingForJoins) is { } reason)
            throw new BackupException($"The node is not ready: {reason}.");
    }
}
