using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Cluster.Storage;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>This node's own checks, for both /ready and the doctor. They send no messages.</summary>
internal sealed class NodeHealth(IServiceProvider services, NodeFoundation node, DiskTrend trend, TimeProvider time)
{
    private readonly long _keepFree = NodeStorageOptions.FromConfig(node.Settings.Config.GetConfig("actordist.storage")).KeepFree;

    public bool RejectsNewCrdts => CrdtKeys >= services.GetRequiredService<CrdtSettings>().MaxKeys;

    private long CrdtKeys => DurableKeys.Get(services.GetRequiredService<ActorSystem>()).Live;

    public IEnumerable<HealthFinding> Check() => [.. Disk(), .. Budgets(), .. Certificates(), .. Replication(), .. Bootstrap()];

    private IEnumerable<HealthFinding> Bootstrap()
    {
        var (settings, peers) = (services.GetRequiredService<RegisterSettings>(), node.Settings.Peers);
        string[] replicas = [.. services.GetRequiredService<IReplicas>().View.Configuration.Members.Select(member => member.Name)];
        if (settings.JoinsOnly || !(peers.IsFirstSeed || peers.Search is not null))
            return [];
        var findings = NodeChecks.Bootstrap(node.Settings.Name, settings.FoundingReplicas, replicas);

        // Warn about a leftover permit only if it would allow a bootstrap without some replica. Otherwise it is harmless, and the node
        // cannot delete one on a read-only mount.
        return settings.Permit is not { } permit ? findings
            : findings.Where(_ => replicas.Any(absent => permit.Obstacle(replicas.Except([absent], StringComparer.Ordinal)) is null))
                .Select(finding => finding with { Remedy = $"Delete {permit.Path}." });
    }

    private IEnumerable<HealthFinding> Disk()
    {
        yield return FreeSpace();
        if (node.Storage.Health is { } health)
            yield return NodeChecks.SyncTime(health.Slowest);
    }

    private HealthFinding FreeSpace()
    {
        if (node.Storage.Shortage is not null)
            return new(NodeChecks.Disk, HealthStatus.Critical, "The disk accepts no writes.", NodeChecks.FreeSomeSpace);
        try
        {
            var disk = new DriveInfo(Path.GetFullPath(node.Directory.Path));
            return Forecast() ?? NodeChecks.FreeSpace(disk.AvailableFreeSpace, disk.TotalSize, _keepFree);
        }
        catch (IOException e)
        {
            return new(NodeChecks.Disk, HealthStatus.Warning, $"Free space is unknown: {e.Message}", "Check the data directory.");
        }
    }

    /// <summary>New idempotency keys are the first writes to be rejected, so the forecast leaves out their working space.</summary>
    private HealthFinding? Forecast()
    {
        if (node.Storage.SpareBytes is not { } spare)
            return null;
        var workingBytes = KeyCapacity.WorkingBytes(services.GetRequiredService<IdempotencyStore>().Keys.Count);
        return NodeChecks.Forecast(trend.HoursFor(spare - workingBytes));
    }

    private HealthFinding KeyBudget()
    {
        var store = services.GetRequiredService<IdempotencyStore>();
        if (store.Limit is not { } limit)
            return NodeChecks.WithinBudgets;
        return NodeChecks.Budget("idempotency keys", store.Keys.Count, limit.Records, $"Wait for keys to expire, or {limit.Remedy}.");
    }

    private IEnumerable<HealthFinding> Budgets() =>
    [
        KeyBudget(),
        NodeChecks.Budget(
            "CRDT keys", CrdtKeys, services.GetRequiredService<CrdtSettings>().MaxKeys, "Delete CRDTs, or raise actordist.crdts.max-keys."),
        NodeChecks.CrdtTombstones(
            services.GetRequiredService<CrdtCatalogue>().Tombstones, services.GetRequiredService<CrdtSettings>().MaxKeys),
    ];

    private IEnumerable<HealthFinding> Certificates()
    {
        foreach (var (use, files) in node.Settings.Certificates)
        {
            yield return Expiry($"The {use} certificate", files.Certificate);
            foreach (var authority in files.Authority)
                yield return Expiry($"The CA certificate '{authority.Subject}'", authority);
            if (files.Fault is { } fault)
                yield return new("certificates", HealthStatus.Warning, $"The new {use} files were rejected: {fault}", "Correct the files.");
        }

        HealthFinding Expiry(string name, X509Certificate2 certificate) =>
            NodeChecks.Certificate(name, new DateTimeOffset(certificate.NotBefore), new DateTimeOffset(certificate.NotAfter), time.GetUtcNow());
    }

    private IEnumerable<HealthFinding> Replication()
    {
        foreach (var replica in services.GetRequiredService<DiskGuard>().Forked)
        {
            var remedy = $"Start {replica.Name} with an empty data directory, and run 'replicas replace -o {replica.Name}'. "
                + "Then check the data that changed since the copy was made.";
            yield return new("old-copy", HealthStatus.Warning, DiskGuard.DescribeFork(replica), remedy);
        }

        foreach (var fallback in services.GetService<ReplicaStreamStatus>()?.Fallbacks ?? [])
            yield return new("streams", HealthStatus.Warning, fallback.Message);
        if (services.GetRequiredService<IReplicas>().View.Reconfiguration.WaitsFor is { } reason)
        {
            yield return new(
                NodeChecks.ReplicaChange, HealthStatus.Warning, $"A replica change waits for {reason}.", "See 'replicas progress'.");
        }
    }
}
