using System.Diagnostics;
using ActorDist.Cluster.Storage;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>Fills a real file system of a few MiB. Needs the right to mount one.</summary>
public sealed class FullDiskSpec : IDisposable
{
    private const int Callers = 8;
    private const int ValueSize = 16 * 1024;

    private readonly TemporaryDirectory _directory = new();

    private string Disk => _directory["disk"];

    public void Dispose() => _directory.Dispose();

    [Fact]
    [FullTier]
    public async Task A_full_disk_fails_the_storage_permanently_and_keeps_acknowledged_writes()
    {
        Directory.CreateDirectory(Disk);
        Assert.SkipUnless(await Run("mount", "-t", "tmpfs", "-o", "size=6m", "tmpfs", Disk) == 0, "a file system cannot be mounted here");
        try
        {
            var acknowledged = await FillDisk();
            Assert.True(acknowledged.Count > 10, $"only {acknowledged.Count} records were acknowledged before the disk was full");

            Assert.Equal(0, await Run("mount", "-o", "remount,size=64m", Disk));
            using var reopened = Open(System.IO.Path.Combine(Disk, "storage"));
            var kept = reopened.OpenColumnFamily("ddata").Keys().ToHashSet(StringComparer.Ordinal);
            Assert.DoesNotContain(acknowledged, key => !kept.Contains(key));
        }
        finally
        {
            Assert.Equal(0, await Run("umount", Disk));
        }
    }

    private async Task<List<string>> FillDisk()
    {
        var fatal = new List<StorageFailedException>();
        var acknowledged = new List<string>();
        using var storage = Open(System.IO.Path.Combine(Disk, "storage"), new NodeStorageOptions { KeepFree = 0 }, fatal.Add);
        var family = storage.OpenColumnFamily("ddata");
        var failures = await Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => Task.Run(async () =>
        {
            for (var i = 0; i < 6 * 1024 * 1024 / ValueSize; i++)
            {
                var key = $"{caller}/{i}";
                try
                {
                    await storage.CommitAsync(new StorageBatch().Put(family, Bytes(key), Random.Shared.GetItems(AllBytes, ValueSize)));
                }
                catch (StorageFailedException failure)
                {
                    return failure;
                }
                lock (acknowledged)
                    acknowledged.Add(key);
            }
            return null;
        })));

        Assert.All(failures, failure => Assert.Contains("No space left on device", failure!.Message, StringComparison.Ordinal));
        Assert.Contains(failures, failure => failure!.MayHaveBeenWritten);

        // Free space does not repair the storage: the effect of the failed write is unknown until the log is replayed.
        Assert.Equal(0, await Run("mount", "-o", "remount,size=32m", Disk));
        var later = await Assert.ThrowsAsync<StorageFailedException>(() => storage.PutAsync(family, "later", "1"));
        Assert.False(later.MayHaveBeenWritten);
        Assert.Throws<StorageFailedException>(() => family.GetText("0/0"));
        Assert.Throws<StorageFailedException>(() => storage.OpenColumnFamily("another"));
        Assert.Same(later, Assert.Single(fatal));
        return acknowledged;
    }

    private static byte[] AllBytes { get; } = Enumerable.Range(0, 256).Select(value => (byte)value).ToArray();

    private static async Task<int> Run(string program, params string[] arguments)
    {
        try
        {
            using var process = Process.Start(new ProcessStartInfo(program, arguments) { UseShellExecute = false })!;
            await process.WaitForExitAsync(CancellationToken.None).WaitAsync(Deadline, CancellationToken.None);
            return process.ExitCode;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return -1;
        }
    }
}
