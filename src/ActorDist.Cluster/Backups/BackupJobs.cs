using ActorDist.Management.Commands;
using Microsoft.Extensions.Logging;

namespace ActorDist.Cluster.Backups;

/// <summary>Runs backups in the background for clients that poll. Only one runs at a time, because each reads all data.</summary>
internal sealed class BackupJobs(IBackups backups, BackupFolder folder, ILogger<BackupJobs>? log = null) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _ending = new();
    private readonly LatestProgress _progress = new();
    private BackupJob? _last;
    private string? _lastKey;
    private Task _work = Task.CompletedTask;

    /// <summary>Starts a backup. A retry with the same key gets the status of the backup that the first attempt started.</summary>
    /// <param name="name">The file name in the node's backup folder.</param>
    /// <param name="key">The request's idempotency key, or null.</param>
    /// <param name="allowsPartial">Whether to keep a backup that not all nodes took part in.</param>
    /// <exception cref="BackupException">The name is invalid or taken, or another backup is running.</exception>
    public BackupJob Start(string name, string? key = null, bool allowsPartial = false)
    {
        key = key is null ? null : SentKey.Unquoted(key);
        var path = folder.PathOf(name);
        lock (_gate)
        {
            if (_last is { Stage: BackupStage.Writing } && IsRetryOfLast(name, key))
                return Shown(_last) with { IsReplay = true };
            if (File.Exists(path))
                return Existing(name, path, key) with { IsReplay = true };
            if (_last is { Stage: BackupStage.Writing })
                throw new BackupException($"This node is still writing the backup '{_last.Name}'. Start another when it has finished.");

            _progress.Report(default);
            _last = new BackupJob(name, BackupStage.Writing);
            _lastKey = key;
            _work = Task.Run(() => WriteAsync(name, path, key, allowsPartial), CancellationToken.None);
            return _last;
        }
    }

    /// <summary>Like <see cref="Find"/>, but first waits until that backup is no longer being written.</summary>
    /// <exception cref="BackupException">The name is invalid.</exception>
    public async Task<BackupJob?> WaitAsync(string name, CancellationToken cancellation)
    {
        while (true)
        {
            Task work;
            lock (_gate)
            {
                var job = Find(name);
                if (job is not { Stage: BackupStage.Writing })
                    return job;
                work = _work;
            }

            await work.WaitAsync(cancellation);
        }
    }

    /// <summary>Returns a backup's status, or null if no backup has that name.</summary>
    /// <exception cref="BackupException">The name is invalid.</exception>
    public BackupJob? Find(string name)
    {
        lock (_gate)
        {
            if (_last is not null && string.Equals(_last.Name, name, StringComparison.Ordinal)
                && (_last.Stage != BackupStage.Written || File.Exists(folder.PathOf(name))))
            {
                return Shown(_last);
            }
        }

        return File.Exists(folder.PathOf(name)) ? new BackupJob(name, BackupStage.Written) : null;
    }

    /// <summary>Cancels the running backup.</summary>
    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        await _work;
        _ending.Dispose();
    }

    private BackupJob Shown(BackupJob job) => job.Stage == BackupStage.Writing ? job with { Progress = _progress.Value } : job;

    private bool IsRetryOfLast(string name, string? key) => key is not null
        && string.Equals(_lastKey, key, StringComparison.Ordinal)
        && string.Equals(_last?.Name, name, StringComparison.Ordinal);

    /// <summary>The key is read from the file, so that a retry also works after a restart.</summary>
    private BackupJob Existing(string name, string path, string? key)
    {
        if (key is not null && BackupFile.HasKey(path, key))
            return Find(name) is { Stage: BackupStage.Written } job ? job : new BackupJob(name, BackupStage.Written);
        throw new BackupException(
            $"The backup '{name}' already exists (written {File.GetLastWriteTimeUtc(path):u}), and no new one was started. "
            + "Use another name. A retry must have the Idempotency-Key of the first attempt.");
    }

    private async Task WriteAsync(string name, string path, string? key, bool allowsPartial)
    {
        BackupJob ended;
        try
        {
            var report = await BackupFiles.WriteAsync(
                path, allowsPartial, file => backups.SaveAsync(folder.Guard(path, file), key, _progress, _ending.Token));
            ended = new BackupJob(name, BackupStage.Written) { Report = report };
        }
        catch (Exception e)
        {
            // The caller may have left, so log the error and keep it for the next status request.
            log?.LogWarning("The backup '{Name}' has failed. {Error}", name, e.Message);
            ended = new BackupJob(name, BackupStage.Failed) { Error = e.Message };
        }

        lock (_gate)
            _last = ended;
    }
}

/// <summary>The status of a background backup.</summary>
internal sealed record BackupJob(string Name, BackupStage Stage)
{
    /// <summary>The number of entries written so far.</summary>
    public BackupProgress Progress { get; init; }

    /// <summary>The summary of the finished backup. Available only for the latest job since the node started.</summary>
    public BackupReport? Report { get; init; }

    /// <summary>Whether <see cref="BackupJobs.Start"/> found the backup of an earlier request with the same key.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The error message, or null unless the backup failed.</summary>
    public string? Error { get; init; }
}

/// <summary>The stage of a background backup.</summary>
internal enum BackupStage
{
    /// <summary>The backup is being written.</summary>
    Writing,

    /// <summary>The backup is complete and on disk.</summary>
    Written,

    /// <summary>The backup failed and left no file.</summary>
    Failed,
}
