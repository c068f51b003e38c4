using ActorDist.Cluster.Backups;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

/// <summary>Starts background backup jobs and queries their state, with a real folder.</summary>
public sealed class BackupJobsSpec : IAsyncDisposable
{
    private static readonly BackupReport Whole = new("lab", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch, 3, 2, 1, [])
    {
        IsSnapshot = true,
        IsResendSafe = true,
    };

    private readonly TemporaryDirectory _directory = new();
    private readonly HeldBackups _backups = new();
    private readonly BackupJobs _jobs;

    public BackupJobsSpec() => _jobs = new BackupJobs(_backups, new BackupFolder(_directory["n1"]));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _jobs.DisposeAsync();
        _directory.Dispose();
    }

    [Fact]
    public async Task Only_one_backup_runs_at_a_time_and_a_finished_one_is_not_repeated()
    {
        Assert.Null(_jobs.Find("monday"));
        Assert.Equal(new BackupJob("monday", BackupStage.Writing), _jobs.Start("monday", "first"));
        Assert.Equal(BackupStage.Writing, _jobs.Start("monday", "first").Stage);
        AssertConflict("still writing the backup 'monday'", () => _jobs.Start("tuesday", "first"));
        AssertConflict("still writing the backup 'monday'", () => _jobs.Start("monday"));
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Progress.Registers == 3);
        _backups.Release(Whole);
        await Eventually.HoldsAsync(() => _jobs.Find("monday")!.Stage == BackupStage.Written);
        Assert.Same(Whole, _jobs.Start("monday", "first").Report);
        Assert.Equal(1, _backups.Asked);

        // After a restart, the node finds the finished backup in the folder.
        await using var later = new BackupJobs(_backups, new BackupFolder(_directory["n1"]));
        Assert.Equal(new BackupJob("monday", BackupStage.Written) { IsReplay = true }, later.Start("monday", "first"));
        AssertConflict("already exists", () => later.Start("monday", "second"));
        AssertConflict("already exists", () => later.Start("monday"));
    }

    [Theory]
    [InlineData("n3", true, true, "only n3 are missing")]
    [InlineData(null, false, true, "not a snapshot")]
    [InlineData(null, true, false, "resent write")]
    public async Task A_partial_backup_is_kept_only_if_the_caller_accepts_it(string? missing, bool isSnapshot, bool isSafe, string reason)
    {
        _backups.Release(Whole with { Missing = missing is null ? [] : [missing], IsSnapshot = isSnapshot, IsResendSafe = isSafe });

        _jobs.Start("monday");

        Assert.Contains(reason, (await _jobs.WaitAsync("monday", Cancel))!.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_directory["n1"], "*", SearchOption.AllDirectories));
        _jobs.Start("monday", allowsPartial: true);
        Assert.Equal(BackupStage.Written, (await _jobs.WaitAsync("monday", Cancel))!.Stage);
    }

    [Fact]
    public void A_new_backup_gets_no_name_under_which_it_would_be_deleted()
    {
        var folder = new BackupFolder(_directory["n1"]);

        AssertConflict("deleted with the node's data", () => folder.PathOfNew(_directory["n1/monday"]));
        AssertConflict("incomplete file", () => folder.PathOfNew("monday.unfinished"));
        Assert.Equal(_directory["n1.backup"], folder.PathOfNew(_directory["n1.backup"]));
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

    private static void AssertConflict(string reason, Func<object> act) =>
        Assert.Contains(reason, Assert.Throws<BackupException>(act).Message, StringComparison.Ordinal);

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

        public Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
            SaveAsync(to, key: null, progress, cancellation);

        public async Task<BackupReport> SaveAsync(
            Stream to, string? key, IProgress<BackupProgress>? progress, CancellationToken cancellation)
        {
            await using var header = new BackupWriter(to, "lab", DateTimeOffset.UnixEpoch, missing: [], progress: null, key);
            var held = _held;
            Asked++;
            progress!.Report(new BackupProgress(3, 0, 0));
            return await held.Task.WaitAsync(cancellation);
        }

        public Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) => throw new NotSupportedException();

        public Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation) => throw new NotSupportedException();
    }
}
