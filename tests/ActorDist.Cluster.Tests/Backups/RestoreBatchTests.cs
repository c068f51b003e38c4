using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using Google.Protobuf;
using Xunit;
using Schema = ActorDist.Cluster.Backups.Schema;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class RestoreBatchTests
{
    private readonly RestoreBatch _batch = new(BackupOrigin.OtherCluster, TestContext.Current.CancellationToken);
    private readonly HeldPart _part = new();

    [Theory]
    [InlineData(1, 4)]
    [InlineData(1024 * 1024, 2)]
    public async Task Entries_AreUnderWayTogether_AndFewerOfTheLarge(int bytes, int together)
    {
        for (var i = 0; i < together; i++)
            await _batch.AddAsync(_part, Entry(bytes));
        var next = _batch.AddAsync(_part, Entry(bytes));

        Assert.Equal(together, _part.Begun.Count);
        for (var i = 0; i < together; i++)
            _part.Begun[i].SetResult(i > 0);
        await next;
        Assert.Equal((together - 1, 1), (_batch.Restored, _batch.Kept));
    }

    [Fact]
    public async Task TheNextPart_WaitsForThisOne()
    {
        await _batch.AddAsync(_part, Entry(1));
        var next = _batch.AddAsync(new HeldPart(), Entry(1));

        Assert.False(next.IsCompleted);
        Assert.Single(_part.Begun).SetResult(true);
        await next;
    }

    [Fact]
    public async Task AFailure_IsToldOfWhenTheOthersHaveEnded()
    {
        await _batch.AddAsync(_part, Entry(1));
        await _batch.AddAsync(_part, Entry(1));
        var flush = _batch.FlushAsync();

        _part.Begun[0].SetException(new BackupException("no majority"));
        Assert.False(flush.IsCompleted);
        _part.Begun[1].SetResult(true);
        Assert.Equal("no majority", (await Assert.ThrowsAsync<BackupException>(() => flush)).Message);
    }

    private static Schema.Entry Entry(int bytes) => new() { Register = new Schema.Register { State = ByteString.CopyFrom(new byte[bytes]) } };

    /// <summary>Each of its entries is restored when the test says so.</summary>
    private sealed class HeldPart : IBackupPart
    {
        public List<TaskCompletionSource<bool>> Begun { get; } = [];

        public int RestoresAtOnce => 4;

        public IAsyncEnumerable<Schema.Entry> ReadAsync(CancellationToken cancellation) => AsyncEnumerable.Empty<Schema.Entry>();

        public bool Has(Schema.Entry entry) => true;

        public void Check(Schema.Entry entry) => Assert.NotNull(entry.Register);

        public Task<bool> RestoreAsync(Schema.Entry entry, BackupOrigin origin, CancellationToken cancellation)
        {
            Begun.Add(new TaskCompletionSource<bool>());
            return Begun[^1].Task;
        }
    }
}
