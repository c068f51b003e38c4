using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Registers.Replication;
using Google.Protobuf;

namespace ActorDist.Cluster.Backups;

/// <summary>Backups by this node, which asks the others for what it lacks.</summary>
/// <param name="engine">Knows the cluster.</param>
/// <param name="objects">The quorum store's part.</param>
/// <param name="floor">What is left of deleted registers.</param>
/// <param name="notes">Which backups were restored here.</param>
/// <param name="crdts">Brings this node's replicated objects up to date.</param>
/// <param name="parts">All parts, in the order in which they are written and restored.</param>
/// <param name="time">Says of which time a backup is.</param>
internal sealed class BackupClient(
    ReplicaEngine engine, ObjectPart objects, VersionFloor floor, RestoreNotes notes, CrdtCatchUp crdts, IReadOnlyList<IBackupPart> parts, TimeProvider time)
    : IBackups
{
    private const long TellEvery = 1000;

    /// <inheritdoc/>
    public async Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        RequireReady();
        var (began, count) = (time.GetUtcNow(), new Count(progress));
        string[] missing = [.. (await CatchUpAsync(cancellation)).Union(objects.Missing, StringComparer.Ordinal)];
        await using var file = BackupFile.Write(to);
        new Schema.Entry
        {
            Header = new Schema.Header { Version = BackupFile.Version, Cluster = engine.Cluster, Began = began.ToUnixTimeMilliseconds(), Missing = { missing } },
        }.WriteDelimitedTo(file);
        foreach (var part in parts)
        {
            await foreach (var entry in part.ReadAsync(cancellation))
            {
                entry.WriteDelimitedTo(file);
                count.Add(entry);
            }
        }

        var ended = time.GetUtcNow();
        new Schema.Entry
        {
            Footer = new Schema.Footer
            {
                Ended = ended.ToUnixTimeMilliseconds(),
                Registers = count.Registers,
                Objects = count.Objects,
                Replicated = count.Replicated,
                Floor = await floor.ReadAsync(),
            },
        }.WriteDelimitedTo(file);
        return new BackupReport(engine.Cluster!, began, ended, count.Registers, count.Objects, count.Replicated, missing);
    }

    /// <inheritdoc/>
    public async Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        (await ReadAsync(from, progress, static (_, _, _) => Task.CompletedTask, cancellation)).Report;

    /// <inheritdoc/>
    public async Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        RequireReady();

        // An object that this node has not heard of yet would be made a second time.
        await CatchUpAsync(cancellation);
        RestoreBatch? batch = null;
        var (backup, itsFloor) = await ReadAsync(
            from,
            progress,
            async (part, entry, header) =>
            {
                batch ??= new RestoreBatch(await OriginAsync(header), cancellation);
                await batch.AddAsync(part, entry);
            },
            cancellation);
        if (batch is not null)
            await batch.FlushAsync();
        await objects.SettleAsync(0, cancellation);

        // Last, so that registers come back with their own versions.
        if (!IsThis(backup.Cluster))
        {
            await floor.RaiseAsync(itsFloor, cancellation);
            await notes.AddAsync(notes.Restored(backup.Cluster, backup.Began.ToUnixTimeMilliseconds()));
        }

        return new RestoreReport(backup, batch?.Restored ?? 0, batch?.Kept ?? 0);
    }

    private bool IsThis(string cluster) => string.Equals(cluster, engine.Cluster, StringComparison.Ordinal);

    private async Task<BackupOrigin> OriginAsync(Schema.Header header) =>
        IsThis(header.Cluster) ? BackupOrigin.ThisCluster
        : await notes.HasAsync(notes.Restored(header.Cluster, header.Began)) ? BackupOrigin.RestoredBefore
        : BackupOrigin.OtherCluster;

    private async Task<(BackupReport Report, long Floor)> ReadAsync(
        Stream from, IProgress<BackupProgress>? progress, Func<IBackupPart, Schema.Entry, Schema.Header, Task> doAsync, CancellationToken cancellation)
    {
        var count = new Count(progress);
        Schema.Header? header = null;
        await foreach (var entry in BackupFile.ReadAsync(from, cancellation))
        {
            header ??= entry.Header;
            if (parts.FirstOrDefault(part => part.Has(entry)) is { } part)
            {
                try
                {
                    part.Check(entry);
                }
                catch (FormatException e)
                {
                    throw new BackupException($"The backup has something that this node cannot restore: {e.Message}.", e);
                }

                await doAsync(part, entry, header!);
                count.Add(entry);
            }
            else if (entry.Footer is { } footer)
            {
                if ((footer.Registers, footer.Objects, footer.Replicated) != (count.Registers, count.Objects, count.Replicated))
                    throw new BackupException("The backup is damaged: it does not hold as much as it says.");
                var report = new BackupReport(
                    header!.Cluster,
                    DateTimeOffset.FromUnixTimeMilliseconds(header.Began),
                    DateTimeOffset.FromUnixTimeMilliseconds(footer.Ended),
                    count.Registers,
                    count.Objects,
                    count.Replicated,
                    [.. header.Missing]);
                return (report, footer.Floor);
            }
        }

        throw new BackupException("The backup ends too early.");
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
            throw new BackupException($"The node cannot do that yet: {reason}.");
    }

    /// <summary>What was done until now.</summary>
    private sealed class Count(IProgress<BackupProgress>? progress)
    {
        public long Registers { get; private set; }

        public long Objects { get; private set; }

        public long Replicated { get; private set; }

        public void Add(Schema.Entry entry)
        {
            if (entry.Register is not null)
                Registers++;
            else if (entry.Object is not null)
                Objects++;
            else
                Replicated++;
            if ((Registers + Objects + Replicated) % TellEvery == 0)
                progress?.Report(new BackupProgress(Registers, Objects, Replicated));
        }
    }
}
