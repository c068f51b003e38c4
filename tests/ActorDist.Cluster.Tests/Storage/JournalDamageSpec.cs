using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Storage.Journaling;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.FileDamage;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>Damages the journal that a crash has left, and reopens the storage. Each commit occupies one block of the journal.</summary>
public sealed class JournalDamageSpec : IDisposable
{
    private const int Block = 4096;

    /// <summary>The number of commits that fill one journal file.</summary>
    private const int Lap = 1023;

    private readonly TemporaryDirectory _directory = new();

    private string Path => _directory["crashed"];

    private string Mark => Path + ".synced";

    private string First => Journal.Paths(Path)[0];

    private string Second => Journal.Paths(Path)[1];

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void Should_open_a_journal_of_version_one()
    {
        Open(Path).Dispose();
        var file = new byte[2 * Block];
        Convert.FromHexString("F1826039010000008877665544332211").CopyTo(file, 0);
        Convert.FromHexString(
            "C6817B9E4F000000887766554433221100000000000000000300000000000000"
            + "056464617461010000000100000061310564646174610100000001000000623205646461746101000000FFFFFFFF61").CopyTo(file, Block);
        File.WriteAllBytes(First, file);

        using var storage = Open(Path);
        Assert.Equal(["b"], storage.OpenColumnFamily("ddata").Keys());
        Assert.Equal("2", storage.OpenColumnFamily("ddata").GetText("b"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    [InlineData(Lap + 1)]
    [InlineData((2 * Lap) + 1)]
    public void Should_drop_a_torn_record_that_was_never_acknowledged(int commits)
    {
        Crash(commits);
        File.Delete(Mark);
        Flip(commits == Lap + 1 ? Second : First, (commits % Lap * Block) + 40);
        AssertHolds(commits - 1);
        AssertHolds(commits - 1);
    }

    [Theory]
    [InlineData(1, 20)]
    [InlineData(7, 14)]
    [InlineData(20, 1)]
    public void A_changed_byte_in_an_acknowledged_record_is_rejected_with_its_position(int record, int lost)
    {
        Crash(20);
        Flip(First, (record * Block) + 40);
        AssertRefused($"lacks the last {lost} changes", $"{First} is damaged at byte {record * Block},", "replicas replace");
        Flip(First, (record * Block) + 40);
        AssertHolds(20);
    }

    [Fact]
    public void A_zeroed_record_is_detected_without_the_synced_mark_and_accept_loss_keeps_the_earlier_ones()
    {
        Crash(20);
        File.Delete(Mark);
        var bytes = File.ReadAllBytes(First);
        bytes.AsSpan(7 * Block, Block).Clear();
        File.WriteAllBytes(First, bytes);
        AssertRefused("lacks the last 14 changes");

        using (var storage = Open(Path, new NodeStorageOptions { AcceptLoss = true }))
        {
            storage.Commit(new StorageBatch().Put(storage.OpenColumnFamily("ddata"), Bytes(Key(6)), Bytes("again")));
            CrashImage.Take(Path, _directory["again"]);
        }

        using var again = Open(_directory["again"]);
        Assert.Equal(7, again.OpenColumnFamily("ddata").Keys().Count);
    }

    [Fact]
    public void A_deleted_or_truncated_journal_is_rejected_until_it_is_restored()
    {
        Crash(20);
        var whole = File.ReadAllBytes(First);
        File.Delete(First);
        AssertRefused("lacks the last 20 changes", "*.journal");
        File.WriteAllBytes(First, whole[..((11 * Block) + 10)]);
        AssertRefused("lacks the last 10 changes");
        File.WriteAllBytes(First, whole[..10]);
        AssertRefused($"{First} is damaged at byte 0");
        File.WriteAllBytes(First, whole);
        AssertHolds(20);
    }

    [Fact]
    public void Recovery_needs_both_journal_files_if_the_first_had_not_reached_RocksDB()
    {
        using (var storage = Open(_directory["storage"]))
        {
            Fill(storage, 0, Lap, keysEach: 2);
            CrashImage.Take(_directory["storage"], Path);
            Fill(storage, Lap, 5, keysEach: 2);
            CrashImage.Take(_directory["storage"], _directory["later"]);
        }

        File.Copy(Journal.Paths(_directory["later"])[1], Second);
        File.Delete(Mark);
        File.Move(First, _directory["away"]);
        AssertRefused("lacks the last ");
        File.Move(_directory["away"], First);
        AssertHolds(2 * (Lap + 5));
    }

    [Fact]
    public void Recovery_does_not_replay_records_from_before_a_commit_that_bypassed_the_journal()
    {
        using (var storage = Open(_directory["storage"]))
        {
            Fill(storage, 0, 5);
            storage.Commit(new StorageBatch().DeleteRange(storage.OpenColumnFamily("ddata"), Bytes(Key(1)), Bytes(Key(5))));
            Fill(storage, 1, 1);
            CrashImage.Take(_directory["storage"], Path);
        }

        AssertHolds(2);
    }

    [Fact]
    public void A_value_that_looks_like_a_journal_record_is_not_replayed()
    {
        var forged = new byte[Block];
        using (var storage = Open(_directory["storage"]))
        {
            var family = storage.OpenColumnFamily("ddata");
            var write = new StorageWrite(family, Bytes("forged"), Bytes("!"));
            JournalFormat.Write(forged, JournalFormat.RecordHead, write);
            JournalFormat.Seal(forged.AsSpan(0, JournalFormat.RecordHead + JournalFormat.SizeOf(write)), salt: 0, before: 1, sequence: 2);
            var filler = new byte[Block - JournalFormat.RecordHead - JournalFormat.SizeOf(new StorageWrite(family, Bytes(Key(0)), Value: null))];
            storage.Commit(new StorageBatch().Put(family, Bytes(Key(0)), (byte[])[.. filler, .. forged]));
            CrashImage.Take(_directory["storage"], Path);
        }

        Assert.Equal(forged, File.ReadAllBytes(First)[(2 * Block)..(3 * Block)]);
        AssertHolds(1);
    }

    [Fact]
    public void Should_refuse_a_version_that_it_does_not_know()
    {
        Crash(1);
        var bytes = File.ReadAllBytes(First);
        bytes[4] = 2;
        BitConverter.GetBytes(Crc32C.Of(bytes.AsSpan(4..16))).CopyTo(bytes, 0);
        File.WriteAllBytes(First, bytes);
        AssertRefused($"{First} has version 2", "Start the version that wrote it");
    }

    [Fact]
    public void A_failed_journal_write_has_an_unknown_outcome_and_fails_the_storage_permanently()
    {
        List<StorageFailedException> fatal = [];
        using var storage = Open(Path, onFatal: fatal.Add);
        var batch = new StorageBatch().Put(storage.OpenColumnFamily("ddata"), Bytes("a"), Bytes("1"));
        Directory.CreateDirectory(First);
        Assert.True(Assert.Throws<StorageFailedException>(() => storage.Commit(batch)).MayHaveBeenWritten);

        Directory.Delete(First);
        Assert.False(Assert.Throws<StorageFailedException>(() => storage.Commit(batch)).MayHaveBeenWritten);
        Assert.Single(fatal);
    }

    private static string Key(int number) => $"{number:d6}";

    private static void Fill(NodeStorage storage, int from, int commits, int keysEach = 1)
    {
        var family = storage.OpenColumnFamily("ddata");
        foreach (var keys in Enumerable.Range(from * keysEach, commits * keysEach).Chunk(keysEach))
            storage.Commit(keys.Aggregate(new StorageBatch(), (batch, key) => batch.Put(family, Bytes(Key(key)), new byte[200])));
    }

    private void Crash(int commits)
    {
        using var storage = Open(_directory["storage"]);
        Fill(storage, 0, commits);
        CrashImage.Take(_directory["storage"], Path);
    }

    private void AssertHolds(int keys)
    {
        using var storage = Open(Path);
        Assert.Equal(Enumerable.Range(0, keys).Select(Key), storage.OpenColumnFamily("ddata").Keys(), StringComparer.Ordinal);
    }

    private void AssertRefused(params string[] named)
    {
        var refusal = Assert.Throws<DataDirectoryException>(() => Open(Path).Dispose());
        Assert.All(named, part => Assert.Contains(part, refusal.Message, StringComparison.Ordinal));
    }
}
