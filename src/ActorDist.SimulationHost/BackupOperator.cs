using ActorDist.Cluster.Backups;
using ActorDist.Lab.Runs;
using ActorDist.SimulationHost.Checks;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Takes backups, keeps the latest one away from the cluster, and restores it.</summary>
internal sealed class BackupOperator(RunRecorder run, DiskAudit disks)
{
    private const int DivergedObjects = 4;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    private byte[]? _file;

    /// <summary>When the latest backup began, on the run's clock.</summary>
    public long? Began { get; private set; }

    /// <summary>Whether every replica took part in the latest backup.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Writes that were on only one replica just before the latest backup.</summary>
    public IReadOnlyList<DiskAudit.Write> SingleCopies { get; private set; } = [];

    /// <summary>Takes a backup, with retries. Returns a description of it, or null if no attempt succeeded.</summary>
    public async Task<string?> SaveAsync(SimulatedNode node)
    {
        var singleCopies = await Task.WhenAll(Enumerable.Range(0, DivergedObjects).Select(_ => disks.DivergeAsync(node)));
        return await RetryAsync(async () =>
        {
            var (began, file) = (run.Now, new MemoryStream());
            var report = await node.CallAsync((IBackups backups) => backups.SaveAsync(file, progress: null, CancellationToken.None));
            (Began, _file, IsComplete, SingleCopies) = (began, file.ToArray(), report.Missing.Count == 0, [.. singleCopies.OfType<DiskAudit.Write>()]);
            return $"saved {report.Registers} registers, {report.Objects} objects and {report.Replicated} CRDTs";
        });
    }

    /// <inheritdoc cref="SaveAsync"/>
    public Task<string?> RestoreAsync(SimulatedNode node, RestoreOptions options) => RetryAsync(async () =>
    {
        var report = await node.CallAsync((IBackups backups) => backups.RestoreAsync(new MemoryStream(_file!), options, progress: null, CancellationToken.None));
        return $"restored {report.Restored} entries and kept {report.Kept}";
    });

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
