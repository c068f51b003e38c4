using ActorDist.Cluster.Storage;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>The journal continues from RocksDB's sequence number, so that number must survive every recovery.</summary>
public sealed class RepeatedCrashSpec : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(true, false)]
    public void Should_keep_all_commits_around_the_deletion_of_an_empty_range(bool byOlderRelease, bool hasLaterCommit)
    {
        using (var storage = Open(_directory["0"]))
        {
            var (family, end) = (storage.OpenColumnFamily("one"), Bytes(byOlderRelease ? "b" : "a"));
            var batch = new StorageBatch().DeleteRange(family, Bytes("a"), end).Put(family, Bytes("key"), Bytes("first"));

            // Older releases passed an empty range on to RocksDB. The batch does not copy its bounds.
            end[0] = (byte)'a';
            storage.Commit(batch);
            if (hasLaterCommit)
                storage.Commit(new StorageBatch().Put(family, Bytes("key"), Bytes("later")));
            CrashImage.Take(_directory["0"], _directory["1"]);
        }

        for (var start = 1; start <= 3; start++)
        {
            using var storage = Open(_directory[$"{start}"]);
            Assert.Equal(hasLaterCommit ? "later" : "first", storage.OpenColumnFamily("one").GetText("key"));
            CrashImage.Take(_directory[$"{start}"], _directory[$"{start + 1}"]);
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Should_keep_the_last_commit_through_a_series_of_crashes(int seed)
    {
        var (random, last) = (new Random(seed), default(string));
        for (var start = 0; start < 12; start++)
        {
            using var storage = Open(_directory[$"{start}"], new NodeStorageOptions { WriteBufferSize = 1 << 20 });
            var marks = storage.OpenColumnFamily("marks");
            Assert.Equal(last, marks.GetText("last"));
            for (var commits = random.Next(12); commits > 0; commits--)
            {
                storage.Commit(RandomBatch(random, storage.OpenColumnFamily($"f{random.Next(3)}")));
                last = $"{start}.{commits}";
                storage.Commit(new StorageBatch().Put(marks, Bytes("last"), Bytes(last)));
            }

            CrashImage.Take(_directory[$"{start}"], _directory[$"{start + 1}"]);
        }
    }

    /// <summary>Range deletions and large values bypass the journal.</summary>
    private static StorageBatch RandomBatch(Random random, IColumnFamily family) => random.Next(4) switch
    {
        0 => new StorageBatch().DeleteRange(family, Bytes("1"), Bytes($"{random.Next(1, 3)}")),
        1 => new StorageBatch().Delete(family, Bytes($"{random.Next(4)}")),
        _ => new StorageBatch().Put(family, Bytes($"{random.Next(4)}"), new byte[random.Next(600_000)]),
    };
}
