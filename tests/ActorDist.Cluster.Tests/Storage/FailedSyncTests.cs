using System.Runtime.InteropServices;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Storage.Journaling;
using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>On Linux, /dev/null accepts writes and fails fsync, so a link to it is a file that cannot be synced.</summary>
public sealed class FailedSyncTests : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_node_does_not_start_if_its_identity_cannot_be_synced()
    {
        var folder = Path.GetDirectoryName(Unsyncable("identity.new"))!;

        var error = Assert.Throws<DataDirectoryException>(() => DataDirectory.Open(folder, "n1"));

        Assert.Contains("identity.new cannot be synced", error.Message, StringComparison.Ordinal);
        Assert.False(File.Exists(_folder["identity"]));
    }

    [Fact]
    public void A_journal_write_fails_if_the_header_cannot_be_synced()
    {
        Unsyncable("journal.new");
        using var journal = new JournalFile(_folder["journal"]);

        var error = Assert.Throws<IOException>(() => journal.WriteSynced(new byte[JournalFormat.BlockSize], JournalFormat.BlockSize));

        Assert.Contains("journal.new cannot be synced", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_synced_mark_reports_a_failed_sync()
    {
        using var mark = SyncedSequenceFile.Open(Unsyncable("storage.synced"));

        Assert.Throws<IOException>(() => mark.RaiseVersion(SyncedSequenceFile.NewestClusterVersion));
    }

    [Fact]
    public async Task A_backup_that_cannot_be_synced_fails_and_leaves_no_file()
    {
        using var unsyncable = File.OpenHandle(Unsyncable("null"), access: FileAccess.Write, share: FileShare.ReadWrite);
        var backups = new BackupFolder(_folder.Path);

        // The backup creates its own file, so its descriptor is redirected instead.
        var error = await Assert.ThrowsAsync<BackupException>(() => BackupFolder.WriteAsync(
            backups.PathOf("monday"), file => Task.FromResult(Redirect(unsyncable, ((FileStream)file).SafeFileHandle))));

        Assert.Contains("cannot be synced", error.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_folder["backups"]));
    }

    [DllImport("libc", EntryPoint = "dup2")]
    private static extern int Redirect(SafeHandle to, SafeHandle descriptor);

    private string Unsyncable(string name)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Requires Linux.");
        return File.CreateSymbolicLink(_folder[name], "/dev/null").FullName;
    }
}
