using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Storage.Journaling;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>
/// A full journal file is moved to RocksDB in one large write. These tests interrupt that write with a power loss or a disk failure.
/// </summary>
[FullTier]
public sealed class TornSettlingSpec : IDisposable
{
    private const int Page = 4096;

    /// <summary>Commits of <see cref="Value"/> that fill a file of the journal.</summary>
    private const int Lap = 63;

    private static readonly byte[] Value = [.. Enumerable.Repeat((byte)'v', 15 * Page)];

    private readonly TemporaryDirectory _directory = new();

    private string Path => _directory["crashed"];

    private string Log => Directory.GetFiles(Path, "*.log").Max(StringComparer.Ordinal)!;

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData(false, 0, 1)]
    [InlineData(false, 3, 2)]
    [InlineData(false, 8, 8)]
    [InlineData(false, 500, 300)]
    [InlineData(true, 0, 1)]
    [InlineData(true, 21, 40)]
    public void A_hole_in_the_RocksDB_log_is_repaired_from_the_journal(bool hasTables, int page, int pages)
    {
        if (hasTables)
        {
            using var before = Open(_directory["storage"]);
            Put(before, 0);
        }

        Crash();
        Erase(page, pages);

        AssertHolds(Lap + 1);
        AssertHolds(Lap + 1);
    }

    [Fact]
    public void A_truncated_RocksDB_log_is_repaired_from_the_journal()
    {
        Crash();
        File.WriteAllBytes(Log, File.ReadAllBytes(Log)[..(100 * Page)]);

        AssertHolds(Lap + 1);
    }

    [Fact]
    public void Without_the_journal_a_hole_is_rejected_and_the_log_is_left_unchanged()
    {
        Crash();
        Erase(3, 2);
        File.Delete(Journal.Paths(Path)[0]);

        AssertRefused();
    }

    [Fact]
    public void A_hole_is_rejected_if_the_second_journal_file_is_missing()
    {
        Crash();
        Erase(3, 2);
        File.Delete(Journal.Paths(Path)[1]);

        AssertRefused();
    }

    [Fact]
    public void A_hole_is_rejected_unless_it_is_in_the_newest_log()
    {
        Crash();
        var (damaged, whole) = (Log, File.ReadAllBytes(Log));
        Erase(3, 2);
        File.WriteAllBytes(System.IO.Path.Combine(Path, "999999.log"), whole[..Page]);

        var refusal = Assert.Throws<DataDirectoryException>(() => Open(Path).Dispose());
        Assert.Contains($"{damaged} is damaged at byte", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(1000)]
    public void A_hole_is_rejected_if_a_commit_bypassed_the_journal_even_without_the_synced_mark(int page)
    {
        Crash(storage => storage.Commit(new StorageBatch().Put(storage.OpenColumnFamily("ddata"), Bytes("large"), Enumerable.Repeat((byte)'l', 100 * Page).ToArray())));
        File.Delete(Path + ".synced");
        Erase(page, 2);

        AssertRefused();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(Lap + 1)]
    public void A_failed_write_to_RocksDB_is_reported_and_the_journal_is_kept_for_the_next_start(int commits)
    {
        // RocksDB rejects the column family of another database. The journal accepts it, because it records only the name.
        using var other = Open(_directory["other"]);
        var foreign = other.OpenColumnFamily("ddata");
        var fatal = new TaskCompletionSource<StorageFailedException>();
        using (var storage = Open(Path, onFatal: fatal.SetResult))
        {
            for (var i = 0; i < commits; i++)
                storage.Commit(new StorageBatch().Put(foreign, Bytes(Key(i)), Value));
            Assert.True(commits <= Lap || SpinWait.SpinUntil(() => fatal.Task.IsCompleted, Deadline));
        }

        Assert.True(fatal.Task.IsCompleted);
        AssertHolds(commits);
    }

    private static string Key(int number) => $"{number:d6}";

    private static void Put(NodeStorage storage, int number) =>
        storage.Commit(new StorageBatch().Put(storage.OpenColumnFamily("ddata"), Bytes(Key(number)), Value));

    /// <summary>Takes a crash image after the first journal file has reached RocksDB and the optional action has run.</summary>
    private void Crash(Action<NodeStorage>? more = null)
    {
        using var storage = Open(_directory["storage"]);
        for (var i = 0; i <= Lap; i++)
            Put(storage, i);
        Assert.True(SpinWait.SpinUntil(() => new DirectoryInfo(_directory["storage"]).GetFiles("*.log").Any(log => log.Length > Lap * Value.Length), Deadline));
        more?.Invoke(storage);
        CrashImage.Take(_directory["storage"], Path);
    }

    private void Erase(int page, int pages)
    {
        var bytes = File.ReadAllBytes(Log);
        bytes.AsSpan(page * Page, pages * Page).Clear();
        File.WriteAllBytes(Log, bytes);
    }

    private void AssertHolds(int keys)
    {
        using var storage = Open(Path);
        var family = storage.OpenColumnFamily("ddata");
        Assert.Equal(Enumerable.Range(0, keys).Select(Key), family.Keys(), StringComparer.Ordinal);
        Assert.All(family.Keys(), key => Assert.True(Value.AsSpan().SequenceEqual(family.Get(Bytes(key)))));
    }

    private void AssertRefused()
    {
        var before = File.ReadAllBytes(Log);
        var refusal = Assert.Throws<DataDirectoryException>(() => Open(Path).Dispose());
        Assert.Contains($"{Log} is damaged at byte", refusal.Message, StringComparison.Ordinal);
        Assert.True(before.AsSpan().SequenceEqual(File.ReadAllBytes(Log)));
    }
}
