using ActorDist.Cluster.Backups;
using ActorDist.NodeVerification.Workloads;
using ActorDist.SimulationHost.Checks;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Takes backups, keeps the latest one away from the cluster, and restores it.</summary>
internal sealed class BackupOperator(WorkloadPlace place, IReadOnlyList<SimulatedNode> nodes, DiskAudit disks)
{
    private const int DivergedObjects = 4;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    private byte[]? _file;

    /// <summary>The time of the latest backup.</summary>
    public RestorePoint? Point { get; private set; }

    /// <summary>The writes that it must contain: those that a disk held, unless a fault kept that disk out of the backup.</summary>
    public IReadOnlyList<DiskAudit.Write> Required { get; private set; } = [];

    /// <summary>Set if a backup left out a node that no fault had disturbed.</summary>
    public string? Violation { get; private set; }

    /// <summary>Takes a backup, with retries. Returns a description of it, or null if no attempt succeeded.</summary>
    public async Task<string?> SaveAsync(SimulatedNode node)
    {
        var singleCopies = await Task.WhenAll(Enumerable.Range(0, DivergedObjects).Select(_ => disks.DivergeAsync(node)));
        return await RetryAsync(async () =>
        {
            var (began, file) = (place.Run.Now, new MemoryStream());
            var copies = disks.Writes.Concat(singleCopies.OfType<DiskAudit.Write>()).ToDictionary(write => write, HoldersOf);
            var report = await node.CallAsync((IBackups backups) => backups.SaveAsync(file, progress: null, CancellationToken.None));
            var isStable = place.Faults.IsStable(began, place.Run.Now);
            if (isStable
                && !report.Missing.All(each => place.Faults.Waives(Exemption.PartialBackup, began, place.Run.Now, each, node.Name)))
                Violation ??=
                    $"the backup at {began / 1e9:0.000} s left out {string.Join(", ", report.Missing)}, although there was no fault";
            Required = [.. copies.Keys.Where(write => write.Store == DiskAudit.Store.Registers || report.Missing.Count == 0
                || copies[write].Except(report.Missing, StringComparer.Ordinal).Any())];

            // The workloads write at least two copies.
            var until = report.Missing.Count <= (isStable ? 1 : 0) ? began : 0;
            _file = file.ToArray();
            Point = new RestorePoint(began, place.Run.Now) { CrdtsUntil = until, ObjectsUntil = until, Missing = report.Missing };
            return $"saved {report.Registers} registers, {report.Objects} objects and {report.Replicated} CRDTs";
        });
    }

    /// <inheritdoc cref="SaveAsync"/>
    public Task<string?> RestoreAsync(SimulatedNode node, RestoreOptions options) => RetryAsync(async () =>
    {
        var report = await node.CallAsync((IBackups backups) => backups.RestoreAsync(new MemoryStream(_file!), options, progress: null, CancellationToken.None));
        return $"restored {report.Restored} entries and kept {report.Kept}";
    });

    private string[] HoldersOf(DiskAudit.Write write) =>
        [.. nodes.Where(node => !node.IsSpare && DiskAudit.Holds(node, write) is true).Select(node => node.Name)];

    private static async Task<string?> RetryAsync(Func<Task<string>> attempt)
    {
        string? effect = null;
        await Polling.UntilAsync(TryAsync, Timeout, RetryInterval, CancellationToken.None);
        return effect;

        async Task<bool> TryAsync(CancellationToken cancellation)
        {
            try
            {
                effect = await attempt();
            }
            catch (Exception e) when (e is BackupException or ClusterException)
            {
                Console.WriteLine($"The backup or restore failed: {e.Message}");
            }

            return effect is not null;
        }
    }
}
