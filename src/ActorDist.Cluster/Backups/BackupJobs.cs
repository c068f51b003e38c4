namespace ActorDist.Cluster.Backups;

/// <summary>Runs backups in the background for clients that poll. Only one runs at a time, because each reads all data.</summary>
public sealed class BackupJobs(IBackups backups, BackupFolder folder) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _ending = new();
    private readonly LatestProgress _progress = new();
    private BackupJob? _last;
    private Task _work = Task.CompletedTask;

    /// <summary>Starts a backup, unless the file exists or a backup is already running.</summary>
    /// <param name="name">The file name in the node's backup folder.</param>
    /// <returns>The job's status. If another backup is running, the status of that backup.</returns>
    /// <exception cref="BackupException">The name is invalid.</exception>
    public BackupJob Start(string name)
    {
        lock (_gate)
        {
            if (_last is { Stage: BackupStage.Writing })
                return Shown(_last);
            if (Find(name) is { Stage: BackupStage.Written } there)
                return there;
            var path = folder.PathOf(name);
            _progress.Report(default);
            _last = new BackupJob(name, BackupStage.Writing);
            _work = Task.Run(() => WriteAsync(name, path), CancellationToken.None);
            return _last;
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

    private async Task WriteAsync(string name, string path)
    {
        BackupJob ended;
        try
        {
            var report = await folder.WriteAsync(path, file => backups.SaveAsync(file, _progress, _ending.Token));
            ended = new BackupJob(name, BackupStage.Written) { Report = report };
        }
        catch (Exception e)
        {
            // No caller awaits this task, so keep the error for the next status request.
            ended = new BackupJob(name, BackupStage.Failed) { Error = e.Message };
        }

        lock (_gate)
            _last = ended;
    }
}

/// <summary>The status of a background backup.</summary>
public sealed record BackupJob(string Name, BackupStage Stage)
{
    /// <summary>The number of entries written so far.</summary>
    public BackupProgress Progress { get; init; }

    /// <summary>The summary of the finished backup. Available only for the latest job since the node started.</summary>
    public BackupReport? Report { get; init; }

    /// <summary>The error message, or null unless the backup failed.</summary>
    public string? Error { get; init; }
}

/// <summary>The stage of a background backup.</summary>
public enum BackupStage
{
    /// <summary>The backup is being written.</summary>
    Writing,

    /// <summary>The backup is complete and on disk.</summary>
    Written,

    /// <summary>The backup failed and left no file.</summary>
    Failed,
}
