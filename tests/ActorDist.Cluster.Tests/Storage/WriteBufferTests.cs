using ActorDist.Cluster.Storage;
using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>All column families share one write buffer.</summary>
public sealed class WriteBufferTests
{
    [Fact]
    public void Small_writes_to_many_column_families_create_no_table_files()
    {
        using var data = new TemporaryDirectory();
        using (var storage = NodeStorage.Open(data["storage"], new NodeStorageOptions(), _ => { }))
        {
            IColumnFamily[] families = [.. Enumerable.Range(0, 10).Select(i => storage.OpenColumnFamily($"family-{i}"))];
            for (byte key = 0; key < 100; key++)
                storage.Commit(families.Aggregate(new StorageBatch(), (batch, family) => batch.Put(family, new[] { key }, new byte[256])));
        }

        Assert.Empty(Directory.GetFiles(data["storage"], "*.sst"));
    }
}
