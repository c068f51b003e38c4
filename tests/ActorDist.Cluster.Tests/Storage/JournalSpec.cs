using System.Buffers.Binary;
using System.Globalization;
using ActorDist.Cluster.Storage;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>Reads return the same data whether a write is in the journal, is being moved to RocksDB, or is already in RocksDB.</summary>
public sealed class JournalSpec : IDisposable
{
    /// <summary>Forty such values fill a file of the journal.</summary>
    private const int Large = 100 * 1024;

    private static readonly string[] Families = ["one", "other"];
    private readonly TemporaryDirectory _directory = new();

    private string Path => _directory["storage"];

    public void Dispose() => _directory.Dispose();

    [Theory]
    [FullTier]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_storage_matches_a_dictionary_while_open_and_after_a_crash(int seed)
    {
        var random = new Random(seed);
        var models = Families.ToDictionary(name => name, _ => new SortedDictionary<string, string>(StringComparer.Ordinal), StringComparer.Ordinal);
        using var storage = Open(Path);
        for (var step = 1; step <= 900; step++)
        {
            var (batch, before) = (new StorageBatch(), storage.Synced);
            for (var write = random.Next(1, 5); write > 0; write--)
            {
                var name = Families[random.Next(Families.Length)];
                Change(random, batch, storage.OpenColumnFamily(name), models[name]);
            }

            storage.Commit(batch);
            Assert.True(storage.Synced > before, $"step {step} did not raise the number");
            var (family, key, limit) = (Families[step % Families.Length], Key(random), random.Next(1, 6));
            Assert.Equal(models[family].GetValueOrDefault(key), storage.OpenColumnFamily(family).GetText(key)?.TrimEnd());
            if (random.Next(5) == 0)
                Assert.Equal(models[family].SkipWhile(pair => string.CompareOrdinal(pair.Key, key) < 0).Take(limit), Entries(storage.OpenColumnFamily(family), key, limit));
            if (step % 150 != 0)
                continue;
            CrashImage.Take(Path, _directory["crashed"]);
            using var crashed = Open(_directory["crashed"]);
            // With a higher sequence number, the other nodes would mistake this copy for the current disk.
            Assert.Equal(storage.Synced, crashed.Synced);
            Assert.All(Families, name => Assert.Equal(models[name], Entries(crashed.OpenColumnFamily(name))));
        }
    }

    [Fact]
    public void A_scan_sees_one_snapshot_although_both_journal_files_are_overwritten()
    {
        using var storage = Open(Path);
        var family = storage.OpenColumnFamily("one");
        WriteAll(storage, family, 0);
        List<string> seen = [];
        family.Scan([], (_, value) =>
        {
            for (var round = 1; round <= 130 && seen.Count == 0; round++)
                WriteAll(storage, family, round);
            seen.Add(Text(value));
            return true;
        });

        Assert.Equal(Enumerable.Repeat("0", 10), seen, StringComparer.Ordinal);
        Assert.All(Entries(family), entry => Assert.Equal("130", entry.Value));
    }

    [Fact]
    [FullTier]
    public void A_journal_file_is_reused_only_after_RocksDB_has_its_records()
    {
        const int each = 10_000;
        const int commits = 70;
        using (var storage = Open(Path))
        {
            // So many small keys take RocksDB longer than the journal.
            var family = storage.OpenColumnFamily("one");
            List<StorageBatch> batches =
            [
                .. Enumerable.Range(0, each * commits).Chunk(each)
                    .Select(keys => keys.Aggregate(new StorageBatch(), (batch, key) => batch.Put(family, BitConverter.GetBytes(key), default))),
            ];
            batches.ForEach(storage.Commit);
        }

        using var reopened = Open(Path);
        var count = 0;
        reopened.OpenColumnFamily("one").Scan([], (_, _) => ++count > 0);
        Assert.Equal((each * commits, (ulong)each * commits), (count, reopened.Synced));
    }

    [Fact]
    public async Task Should_show_readers_whole_batches_and_never_an_older_one()
    {
        using var storage = Open(Path);
        var family = storage.OpenColumnFamily("one");
        WriteAll(storage, family, 0);
        var writer = OwnThread.RunAsync(() =>
        {
            for (var round = 1; round <= 400; round++)
                WriteAll(storage, family, round);
        });
        for (var last = 0; !writer.IsCompleted;)
        {
            var scanned = int.Parse(Assert.Single(Entries(family).Select(entry => entry.Value).Distinct(StringComparer.Ordinal)), CultureInfo.InvariantCulture);
            var read = int.Parse(family.GetText("9")!, CultureInfo.InvariantCulture);
            Assert.InRange(scanned, last, read);
            last = read;
        }

        await writer;
    }

    [Fact]
    public async Task Concurrent_commits_are_visible_before_they_return()
    {
        using var storage = Open(Path);
        var family = storage.OpenColumnFamily("one");
        await Task.WhenAll(Enumerable.Range(0, 4).Select(writer => OwnThread.RunAsync(() =>
        {
            for (var i = 0; i < 300; i++)
            {
                storage.Commit(new StorageBatch().Put(family, Bytes($"{writer}/{i}"), Bytes("v")));
                Assert.Equal("v", family.GetText($"{writer}/{i}"));
            }
        })));
        Assert.Equal(1200, family.Keys().Count);
    }

    [Fact]
    public void A_clean_close_deletes_the_journal_and_keeps_the_sequence_number()
    {
        ulong synced;
        using (var storage = Open(Path))
        {
            var family = storage.OpenColumnFamily("one");
            for (var i = 1; i <= 50; i++)
                storage.Commit(new StorageBatch().Put(family, Bytes("hot"), Bytes($"{i}")));
            synced = storage.Synced;
        }

        Assert.Empty(Directory.GetFiles(Path, "*.journal"));
        Assert.Equal(synced, RocksDbDatabase.LastSequence(Path, RocksDbSettings.From(new NodeStorageOptions())));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(10)]
    public void Opening_a_storage_raises_its_version_to_11_and_keeps_its_data(byte version)
    {
        using (var storage = Open(Path))
            storage.Commit(new StorageBatch().Put(storage.OpenColumnFamily("one"), Bytes("town"), Bytes("Bonn")));

        var mark = File.ReadAllBytes(Path + ".synced");
        mark[4] = version;
        BinaryPrimitives.WriteUInt32LittleEndian(mark.AsSpan(16), Crc32C.Of(mark.AsSpan(0, 16)));
        File.WriteAllBytes(Path + ".synced", mark);

        using var opened = Open(Path);
        CrashImage.Take(Path, _directory["crashed"]);

        Assert.Equal(11, File.ReadAllBytes(_directory["crashed"] + ".synced")[4]);
        Assert.Equal("Bonn", opened.OpenColumnFamily("one").GetText("town"));
    }

    /// <summary>Adds a random write: usually a put or a deletion, and rarely one that bypasses the journal.</summary>
    private static void Change(Random random, StorageBatch batch, IColumnFamily family, SortedDictionary<string, string> model)
    {
        var (key, kind) = (Key(random), random.Next(1000));
        if (kind == 0)
        {
            batch.DeleteRange(family, Bytes(key), Bytes(key + "5"));
            foreach (var gone in model.Keys.Where(each => string.CompareOrdinal(each, key) >= 0 && string.CompareOrdinal(each, key + "5") < 0).ToList())
                model.Remove(gone);
        }
        else if (kind < 300)
        {
            batch.Delete(family, Bytes(key));
            model.Remove(key);
        }
        else
        {
            model[key] = kind < 350 ? "" : random.Next().ToString(CultureInfo.InvariantCulture);
            batch.Put(family, Bytes(key), Bytes(model[key].PadRight(kind == 999 ? 3 * Large : kind > 600 ? Large / 3 : 0)));
        }
    }

    private static string Key(Random random) => random.Next(300) is > 0 and var number ? number.ToString(CultureInfo.InvariantCulture) : "";

    private static void WriteAll(NodeStorage storage, IColumnFamily family, int round) =>
        storage.Commit(Enumerable.Range(0, 10).Aggregate(new StorageBatch(), (batch, key) => batch.Put(family, Bytes($"{key}"), Bytes($"{round}".PadRight(Large / 10)))));

    private static string Text(ReadOnlySpan<byte> bytes) => System.Text.Encoding.UTF8.GetString(bytes.TrimEnd((byte)' '));

    private static List<KeyValuePair<string, string>> Entries(IColumnFamily family, string from = "", int limit = int.MaxValue)
    {
        List<KeyValuePair<string, string>> entries = [];
        family.Scan(Bytes(from), (key, value) =>
        {
            entries.Add(KeyValuePair.Create(Text(key), Text(value)));
            return entries.Count < limit;
        });
        return entries;
    }
}
