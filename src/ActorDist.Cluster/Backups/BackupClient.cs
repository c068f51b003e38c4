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
        var others = new StoreSnapshot(stores, cancellation);
        var footer = new Schema.Footer { Snapshot = true };
        var replicas = engine.Replica!.Configuration;
        var absent = await keyedWrites.RunAsync(others, async () =>
        {
            await snapshots.ReadAsync(file.Add, others.OnRegistersCut, cancellation);
            await others.ReadAsync(file.Add);
        });
        footer.Missing.Add(others.Missing);
        footer.ResendSafe = absent is [];
        (footer.Ended, footer.Floor) = (time.GetUtcNow().ToUnixTimeMilliseconds(), await floor.ReadAsync());
        footer.KeyHorizon = await stores.Registers.ReadKeyHorizonAsync();
        var report = file.End(footer);
        var areOthersWatched = absent is not null && absent.All(name => report.Missing.Contains(name, StringComparer.Ordinal));
        var hasEveryWrite = stores.Objects?.IsCompleteWithout(report.Missing.Count, replicas) == true;
        return report with { ToleratesMissing = areOthersWatched && hasEveryWrite };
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
        return await new Restorer(engine, clients, stores, floor, notes, groups, time)
            .RunAsync(copy ?? from, options, progress, cancellation);
    }

    /// <inheritdoc/>
    public Task FinishRestoreAsync(bool force, CancellationToken cancellation) =>
        FinishRestoreAsync(force ? FinishMode.Force : FinishMode.Match, report: null, cancellation);

    /// <summary>Takes the servers of the held groups over. The hold ends last, so an interrupted call can be repeated.</summary>
    public async Task FinishRestoreAsync(FinishMode mode, Action<CloudDifference>? report, CancellationToken cancellation)
    {
        RequireRestored();
        if (groups is not null)
            await groups.TakeOverAsync(mode, report, cancellation);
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
