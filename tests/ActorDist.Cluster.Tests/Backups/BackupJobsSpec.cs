using ActorDist.Cluster.Backups;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

/// <summary>Starts background backup jobs and queries their state, with a real folder.</summary>
public sealed class BackupJobsSpec : IAsyncDisposable
{
    private static readonly BackupReport Whole = new("lab", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch, 3, 2, 1, []);

    private readonly TemporaryDirectory _directory = new();
    private readonly HeldBackups _backups = new();
    private readonly BackupJobs _jobs;

    public BackupJobsSpec() => _jobs = new BackupJobs(_backups, new BackupFolder(_directory["n1"]));

    public async ValueTask DisposeAsync()
    {
        await _jobs.DisposeAsync();
        _directory.Dispose();
    }

    [Fact]
    public async Task Only_one_backup_runs_at_a_time_and_a_finished_one_is_not_repeated()
    {
        Assert.Null(_jobs.Find("monday"));
        Assert.Equal(new BackupJob("monday", BackupStage.Writing), _jobs.Start("monday"));
        Assert.Equal("monday", _jobs.Start("tuesday").Name);
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Progress.Registers == 3);
        _backups.Release(Whole);
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Stage == BackupStage.Written);
        Assert.Same(Whole, _jobs.Start("monday").Report);
        Assert.Equal(1, _backups.Asked);

        // After a restart, the node finds the finished backup in the folder.
        await using var later = new BackupJobs(_backups, new BackupFolder(_directory["n1"]));
        Assert.Equal(new BackupJob("monday", BackupStage.Written), later.Start("monday"));
    }

    [Fact]
    public async Task A_failed_backup_reports_its_error_and_can_be_started_again()
    {
        _jobs.Start("monday");
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Progress.Registers == 3);
        _backups.Release(new BackupException("no majority answers"));
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Stage == BackupStage.Failed);
        Assert.Equal("no majority answers", _jobs.Find("monday")!.Error);
        Assert.Empty(Directory.GetFiles(_directory["n1"], "*", SearchOption.AllDirectories));
        Assert.Equal(BackupStage.Writing, _jobs.Start("monday").Stage);
    }

    [Fact]
    public async Task Should_write_a_private_file_and_write_it_again_after_it_was_removed()
    {
        var path = new BackupFolder(_directory["n1"]).PathOf("monday");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await File.WriteAllTextAsync(path + ".unfinished", "left by a crash", TestContext.Current.CancellationToken);
        _backups.Release(Whole);
        _jobs.Start("monday");
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Stage == BackupStage.Written);
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));

        File.Delete(path);

        Assert.Equal(BackupStage.Writing, _jobs.Start("monday").Stage);
    }

    /// <summary>Fake backups that finish only when the test releases them.</summary>
    private sealed class HeldBackups : IBackups
    {
        private TaskCompletionSource<BackupReport> _held = new();

        public int Asked { get; private set; }

        public void Release(BackupReport report) => _held.SetResult(report);

        public void Release(Exception fault)
        {
            var held = _held;
            _held = new TaskCompletionSource<BackupReport>();
            held.SetException(fault);
        }

        public async Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation)
        {
            var held = _held;
            Asked++;
            progress!.Report(new BackupProgress(3, 0, 0));
            return await held.Task.WaitAsync(cancellation);
        }

        public Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) => throw new NotSupportedException();

        public Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) => throw new NotSupportedException();
    }
}
