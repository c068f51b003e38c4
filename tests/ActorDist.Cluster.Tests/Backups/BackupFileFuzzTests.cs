using ActorDist.Cluster.Backups;
using Google.Protobuf;
using Xunit;
using Entry = ActorDist.Cluster.Backups.Schema.Entry;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class BackupFileFuzzTests
{
    [Fact]
    public async Task Random_entries_survive_the_round_trip()
    {
        for (var seed = 0; seed < 20; seed++)
        {
            var (file, entries) = await WriteAsync(new Random(seed), count: seed, maxBytes: 1 << (seed % 18));
            Assert.Equal(entries, (await ReadAsync(file))[1..^1]);
        }
    }

    [Fact]
    public async Task A_file_cut_at_any_byte_is_rejected()
    {
        var (file, _) = await WriteAsync(new Random(1), count: 4, maxBytes: 40);
        for (var length = 0; length < file.Length; length++)
            await Assert.ThrowsAsync<BackupException>(() => ReadAsync(file[..length]));
    }

    [Theory]
    [FullTier]
    [InlineData(0)]
    [InlineData(8)]
    public async Task A_damaged_file_never_yields_other_entries(int cut)
    {
        var random = new Random(2);
        var (file, _) = await WriteAsync(random, count: 4, maxBytes: 100);
        var original = await ReadAsync(file);
        for (var at = 0; at < file.Length - cut; at++)
        {
            var damaged = file[..^cut];
            damaged[at] ^= (byte)(1 << random.Next(8));
            var error = await Record.ExceptionAsync(async () => Assert.Equal(original, await ReadAsync(damaged)));
            Assert.True(error is null or BackupException, $"byte {at}: {error}");
        }
    }

    [Fact]
    public async Task Two_files_joined_together_are_rejected()
    {
        var (file, _) = await WriteAsync(new Random(3), count: 2, maxBytes: 10);
        await Assert.ThrowsAsync<BackupException>(() => ReadAsync([.. file, .. file]));
    }

    private static async Task<(byte[] File, List<Entry> Entries)> WriteAsync(Random random, int count, int maxBytes)
    {
        var entries = Enumerable.Range(0, count).Select(i => random.Next(4) switch
        {
            0 => new Entry { Register = new() { Key = $"register/é{i}", State = Bytes() } },
            1 => new Entry { Object = new() { Key = $"bucket/{i}", Value = Bytes() } },
            2 => new Entry { Replicated = new() { Key = $"crdt/aw-set/{i}", Serializer = random.Next(), State = Bytes() } },
            _ => new Entry { Operations = new() { Type = "op-counter", Name = $"{i}", Value = $"{random.Next()}" } },
        }).ToList();
        using var file = new MemoryStream();
        await using (var writer = new BackupWriter(file, "cluster", DateTimeOffset.UnixEpoch, missing: [], progress: null))
        {
            entries.ForEach(writer.Add);
            writer.End(new());
        }

        return (file.ToArray(), entries);

        ByteString Bytes()
        {
            var bytes = new byte[random.Next(maxBytes)];
            random.NextBytes(bytes);
            return ByteString.CopyFrom(bytes);
        }
    }

    private static async Task<List<Entry>> ReadAsync(byte[] file)
    {
        using var stream = new MemoryStream(file);
        var cancellation = TestContext.Current.CancellationToken;
        return await BackupFile.ReadAsync(stream, cancellation).ToListAsync(cancellation);
    }
}
