using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using Google.Protobuf;
using Xunit;
using Schema = ActorDist.Cluster.Backups.Schema;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class RestoreBatchTests
{
    private readonly RestoreBatch _batch =
        new(new RestorePlan(BackupOrigin.OtherCluster, default, new() { DryRun = true }), TestContext.Current.CancellationToken);
    private readonly HeldPart _part = new();

    [Theory]
    [InlineData(1, 4)]
    [InlineData(1024 * 1024, 2)]
    public async Task Entries_are_restored_concurrently_and_large_ones_with_less_concurrency(int bytes, int together)
    {
        for (var i = 0; i < together; i++)
            await _batch.AddAsync(_part, Entry(bytes));
        var next = _batch.AddAsync(_part, Entry(bytes));

        Assert.Equal(together, _part.Begun.Count);
        for (var i = 0; i < together; i++)
            _part.Begun[i].SetResult(i > 0 ? RestoreAction.Create : RestoreAction.Keep);
        await next;
        Assert.Equal((together - 1, 1), (_batch.Restored, _batch.Kept));
    }

    [Fact]
    public async Task The_next_part_starts_only_after_the_current_one_has_finished()
    {
        await _batch.AddAsync(_part, Entry(1));
        var next = _batch.AddAsync(new HeldPart(), Entry(1));

        Assert.False(next.IsCompleted);
        Assert.Single(_part.Begun).SetResult(RestoreAction.Create);
        await next;
    }

    [Fact]
    public async Task A_failure_is_reported_only_after_the_other_entries_have_finished()
    {
        await _batch.AddAsync(_part, Entry(1));
        await _batch.AddAsync(_part, Entry(1));
        var flush = _batch.FlushAsync();

        _part.Begun[0].SetException(new BackupException("no majority"));
        Assert.False(flush.IsCompleted);
        _part.Begun[1].SetResult(RestoreAction.Create);
        Assert.Equal("no majority", (await Assert.ThrowsAsync<BackupException>(() => flush)).Message);
    }

    [Fact]
    public async Task ADryRun_CountsTheKeysThatItDoesNotList()
    {
        foreach (var key in Enumerable.Range(0, 103).Select(i => $"receipt/{i}").Append("register/town"))
        {
            await _batch.AddAsync(_part, new Schema.Entry { Register = new Schema.Register { Key = key } });
            var flush = _batch.FlushAsync();
            _part.Begun[^1].SetResult(RestoreAction.Create);
            await flush;
        }

        Assert.Equal((101, 3, "register/town"), (_batch.Changes.Count, _batch.Unlisted, _batch.Changes[^1].Key));
    }

    private static Schema.Entry Entry(int bytes) => new() { Register = new Schema.Register { State = ByteString.CopyFrom(new byte[bytes]) } };

    /// <summary>A backup part whose entries finish restoring only when the test completes them.</summary>
    private sealed class HeldPart : IBackupPart
    {
        public List<TaskCompletionSource<RestoreAction>> Begun { get; } = [];

        public int RestoresAtOnce => 4;

        public bool Has(Schema.Entry entry) => true;

        public void Check(Schema.Entry entry) => Assert.NotNull(entry.Register);

        public Task<RestoreAction> RestoreAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
        {
            Begun.Add(new TaskCompletionSource<RestoreAction>());
            return Begun[^1].Task;
        }
    }
}
