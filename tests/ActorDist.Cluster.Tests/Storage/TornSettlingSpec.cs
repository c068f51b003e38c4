using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Storage.Journaling;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>The write that hands a full file of the journal to RocksDB is large: the power fails in the middle of it, or the disk does.</summary>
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
    public void Should_take_from_the_journal_what_has_a_hole_in_the_log(bool hasTables, int page, int pages)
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
    public void Should_take_from_the_journal_what_was_cut_short_in_the_log()
    {
        Crash();
        File.WriteAllBytes(Log, File.ReadAllBytes(Log)[..(100 * Page)]);

        AssertHolds(Lap + 1);
    }

    [Fact]
    public void Should_refuse_a_hole_where_the_journal_is_gone_and_leave_the_log_as_it_is()
    {
        Crash();
        Erase(3, 2);
        File.Delete(Journal.Paths(Path)[0]);

        AssertRefused();
    }

    [Fact]
    public void Should_refuse_a_hole_where_the_journal_lacks_its_end()
    {
        Crash();
        Erase(3, 2);
        File.Delete(Journal.Paths(Path)[1]);

        AssertRefused();
    }

    [Fact]
    public void Should_refuse_a_hole_in_a_log_that_another_follows()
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
    public void Should_refuse_a_hole_before_or_in_a_commit_that_went_past_the_journal_though_a_power_loss_took_the_mark(int page)
    {
        Crash(storage => storage.Commit(new StorageBatch().Put(storage.OpenColumnFamily("ddata"), Bytes("large"), Enumerable.Repeat((byte)'l', 100 * Page).ToArray())));
        File.Delete(Path + ".synced");
        Erase(page, 2);

        AssertRefused();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(Lap + 1)]
    public void Should_say_that_RocksDB_did_not_take_the_journal_and_keep_it_for_the_next_start(int commits)
    {
        // RocksDB refuses a column family of another database; the journal goes by its name.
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

    /// <summary>What is on the disk once the first file is settled, and something more was done.</summary>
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
