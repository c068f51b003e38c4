using System.Security.Cryptography;
using ActorDist.Cluster.Storage;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

public sealed class SpaceReclaimerSpec
{
    private const int MiB = 1024 * 1024;
    private const int Keys = 100;

    [Theory]
    [InlineData(null)]
    [InlineData("tombstone")]
    public async Task Deleted_values_leave_the_disk_and_the_other_writes_survive_a_crash(string? tombstone)
    {
        using var data = new TemporaryDirectory();
        using (var filled = Open(data["storage"]))
        {
            var values = filled.OpenColumnFamily("values");
            var batch = new StorageBatch().Put(values, Bytes("before"), Bytes("kept"));
            for (var key = 0; key < Keys; key++)
                batch.Put(values, Bytes($"{key}"), RandomNumberGenerator.GetBytes(50_000));

            filled.Commit(batch);
        }

        var options = new NodeStorageOptions { WriteBufferSize = MiB, ReclaimInterval = TimeSpan.FromMilliseconds(50) };
        using var storage = Open(data["storage"], options);
        var family = storage.OpenColumnFamily("values");
        Assert.InRange(TableBytes(data["storage"]), 4 * MiB, 6 * MiB);

        var deletions = new StorageBatch();
        for (var key = 0; key < Keys; key++)
        {
            if (tombstone is null)
                deletions.Delete(family, Bytes($"{key}"));
            else
                deletions.Put(family, Bytes($"{key}"), Bytes(tombstone));
        }

        storage.Commit(deletions);

        await Eventually.HoldsAsync(() => TableBytes(data["storage"]) < MiB);
        await storage.PutAsync(family, "after", "kept");
        CrashImage.Take(data["storage"], data["crashed"]);
        using var recovered = Open(data["crashed"]);
        var found = recovered.OpenColumnFamily("values");
        Assert.Equal("kept", found.GetText("before"));
        Assert.Equal("kept", found.GetText("after"));
        Assert.Equal(tombstone, found.GetText("7"));
    }

    private static long TableBytes(string folder) =>
        Directory.GetFiles(folder, "*.sst").Select(path => new FileInfo(path)).Where(file => file.Exists).Sum(file => file.Length);
}
