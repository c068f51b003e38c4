using ActorDist.Cluster.Backups;

namespace ActorDist.Node.Tests.Http;

/// <summary>Writes the word "content" instead of a cluster's data.</summary>
internal sealed class TextBackups : IBackups
{
    public IReadOnlyList<string> Missing { get; set; } = [];

    /// <summary>Runs before a backup ends.</summary>
    public Func<CancellationToken, Task> Meanwhile { get; set; } = _ => Task.CompletedTask;

    public async Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation)
    {
        await to.WriteAsync("content"u8.ToArray(), cancellation);
        await Meanwhile(cancellation);
        var time = DateTimeOffset.UnixEpoch;
        return new BackupReport("lab", time, time, 1, 0, 0, Missing) { IsSnapshot = true, IsResendSafe = true };
    }

    public Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        Task.FromResult(new BackupReport("lab", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch, from.Length, 0, 0, []));

    public Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        throw new NotSupportedException();
}
