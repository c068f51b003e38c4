namespace ActorDist.Cluster.Backups;

/// <summary>Backups that nobody waits for: they are started, and asked about later. One at a time, since each reads all that there is.</summary>
/// <param name="backups">Makes them.</param>
/// <param name="folder">Where they are.</param>
public sealed class BackupJobs(IBackups backups, BackupFolder folder) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _ending = new();
    private readonly LatestProgress _progress = new();
    private BackupJob? _last;
    private Task _work = Task.CompletedTask;

    /// <summary>Begins a backup; one that is there, or is being written, is not begun again.</summary>
    /// <param name="name">Its name in the node's folder.</param>
    /// <returns>How it stands; another one that is being written instead.</returns>
    /// <exception cref="BackupException">It is no name.</exception>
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

    /// <summary>How a backup stands; null where there is none of the name.</summary>
    /// <exception cref="BackupException">It is no name.</exception>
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

    /// <summary>Gives up what is being written.</summary>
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
            // Nobody waits for it: whoever asks is told.
            ended = new BackupJob(name, BackupStage.Failed) { Error = e.Message };
        }

        lock (_gate)
            _last = ended;
    }
}

/// <summary>How a backup stands that was started.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Stage">How far it is.</param>
public sealed record BackupJob(string Name, BackupStage Stage)
{
    /// <summary>What has been written until now.</summary>
    public BackupProgress Progress { get; init; }

    /// <summary>What it holds; null while it is written, and where this node has been started since.</summary>
    public BackupReport? Report { get; init; }

    /// <summary>Why it failed; null where it did not.</summary>
    public string? Error { get; init; }
}

/// <summary>How far a backup is.</summary>
public enum BackupStage
{
    /// <summary>It is being written.</summary>
    Writing,

    /// <summary>It is whole and on disk.</summary>
    Written,

    /// <summary>There is none: it could not be made.</summary>
    Failed,
}
