using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Cluster.Storage;
using ActorDist.Core;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Storing;
using Akka.Actor;
using Akka.Configuration;
using Akka.DistributedData;
using Akka.Serialization;

namespace ActorDist.Cluster.Backups;

/// <summary>
/// Writes a backup from the data directory of a stopped node. Writes that reached only other replicas are missing, so unless the node was
/// the only replica, a transaction may be incomplete. <see cref="BackupReport.Missing"/> names the other replicas.
/// </summary>
internal static class OfflineBackup
{
    private const int PageObjects = 1000;
    private const int PageBytes = 1024 * 1024;

    /// <summary>Opens the storage as a node start would, and writes its content. The node can be started again afterwards.</summary>
    /// <exception cref="BackupException">The directory is in use, damaged, or not that of a replica.</exception>
    public static async Task<BackupReport> SaveAsync(
        string dataDirectory, Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        var (identityFile, storagePath) = (Path.Combine(dataDirectory, "identity"), Path.Combine(dataDirectory, "storage"));
        if (!File.Exists(identityFile) || !Directory.Exists(storagePath))
            throw new BackupException($"{dataDirectory} is not a node's data directory: it must contain 'identity' and 'storage'.");
        try
        {
            var name = NodeIdentityFormat.Parse(await File.ReadAllTextAsync(identityFile, cancellation)).Name;
            using var directory = DataDirectory.Open(dataDirectory, name);

            // onFatal does nothing, because a failed read also throws to its caller and there is no running node to stop.
            using var storage = NodeStorage.Open(directory.StoragePath, new NodeStorageOptions(), onFatal: static _ => { });
            return await SaveAsync(directory.Identity, storage, to, progress, cancellation);
        }
        catch (Exception e) when (e is DataDirectoryException or StorageFailedException or FormatException)
        {
            throw new BackupException($"No backup was written. {e.Message}", e);
        }
    }

    private static async Task<BackupReport> SaveAsync(
        NodeIdentity identity, NodeStorage storage, Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        var (meta, self) = (DiskView.MetaOf(storage), ReplicaId.From(identity.DiskId.Value));
        if (identity.ClusterId is not { } cluster || !meta.Configuration.IsInOld(self))
            throw new BackupException($"{identity.Name} was not a replica, or was still being added. Use the directory of a replica.");
        string[] others = [.. meta.Configuration.Members.Where(member => member.Id != self).Select(member => member.Name)];
        await using var file = new BackupWriter(to, cluster, TimeProvider.System.GetUtcNow(), others.Order(StringComparer.Ordinal), progress);
        long keyHorizon;
        using (var view = new DiskView(storage))
        {
            var disk = new SnapshotMerge.Source(identity.Name, page => view.ReadAsync(page, cancellation));
            keyHorizon = await SnapshotMerge.RunAsync([disk], file.Add, cancellation);
        }

        WriteObjects(new QuorumStore(storage), file, cancellation);
        await WriteStateCrdtsAsync(storage, file);
        WriteOperationCrdts(new OperationStore(storage), self, file);
        return file.End(new Schema.Footer
        {
            Ended = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds(),
            Floor = meta.Floor.Version,
            KeyHorizon = keyHorizon,
            Snapshot = others.Length == 0,
            ResendSafe = others.Length == 0,
        });
    }

    /// <summary>Writes each key once, merged from the node's own copy and the hints that it keeps for others.</summary>
    private static void WriteObjects(QuorumStore store, BackupWriter file, CancellationToken cancellation)
    {
        ReplicaId?[] places = [null, .. store.Hints.Keys];
        foreach (var (index, place) in places.Index())
        {
            QuorumKey? after = null;
            do
            {
                cancellation.ThrowIfCancellationRequested();
                var page = store.Page(place, after, PageObjects, PageBytes, out _);
                foreach (var (key, _) in page.Records)
                {
                    var copies = Array.ConvertAll(places, other => store.Load(other, key, out _)?.Object);
                    if (Array.FindIndex(copies, copy => copy is not null) == index)
                        file.Add(ObjectPart.EntryOf(key, copies.Aggregate(VersionedObject.Merge)!));
                }

                after = page.Through;
            }
            while (after is not null);
        }
    }

    private static async Task WriteStateCrdtsAsync(NodeStorage storage, BackupWriter file)
    {
        // A local actor system, only for the serializers of DistributedData.
        var config = ConfigurationFactory.ParseString("akka { loglevel = OFF, stdout-loglevel = OFF }")
            .WithFallback(DistributedData.DefaultConfig())
            // Add Akka.Remote's configuration, because Akka's last-write-wins types store their strings with one of its serializers.
            .WithFallback(ConfigurationFactory.FromResource<Akka.Remote.RemoteSettings>("Akka.Remote.Configuration.Remote.conf"));
        var system = ActorSystem.Create("backup", BootstrapSetup.Create().WithConfig(config)
            .And(new NodeStorageSetup(storage))
            .And(SerializationSetup.Create(on => [SerializerDetails.Create("crdts", new CrdtSerializer(on), [typeof(IReplicatedState)])])));
        try
        {
            var states = new DurableStates(system);
            states.Scan(after: "", (key, stored) =>
            {
                // Skip the application's own keys and deleted CRDTs.
                if (key.StartsWith(CrdtName.Prefix, StringComparison.Ordinal)
                    && states.Deserialize(stored).Data is var data && !DurableKeyChanged.IsTombstone(data))
                {
                    BranchProbe.Reached(RareBranch.CrdtReadOffline);
                    file.Add(ReplicatedPart.EntryOf(system, key, data));
                }

                return true;
            });
        }
        finally
        {
            await system.Terminate();
        }
    }

    private static void WriteOperationCrdts(OperationStore store, ReplicaId self, BackupWriter file)
    {
        // The real types are safe to use offline: loading an object replays its log in memory, and sends and commits nothing.
        var shared = new OperationCrdtReplicas(new Origin(self, 1), CrdtSettings.Default, store, replica => $"{replica}", static (_, _, _) => { });
        foreach (var stored in store.Load())
        {
            var parts = stored.Object.Split('/', 2);
            var name = new CrdtName(CrdtTypes.Named(parts[0]), parts[1]);
            if (new OperationCrdtReplica(name, shared, stored.Checkpoint, stored.Operations, stored.Next) is { IsDeleted: false } crdt)
                file.Add(OperationPart.EntryOf(name, crdt.Value));
        }
    }
}
