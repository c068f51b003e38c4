using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>The free disk space limits the number of idempotency records.</summary>
public sealed class KeySpaceSpec
{
    private const long Gibibyte = 1L << 30;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(0, 4000, 10)]
    [InlineData(10, 2000, 10)]
    [InlineData(0, 22 * Gibibyte, 107_374_182)]
    [InlineData(100_000_000, 2 * Gibibyte, 100_000_000)]
    public void Records_leave_as_much_space_as_they_take_up_to_two_gibibytes(long records, long spare, long capacity) =>
        Assert.Equal(capacity, KeyCapacity.Of(records, spare));

    [Theory]
    [InlineData(0, null, null)]
    [InlineData(5, null, 5L)]
    [InlineData(5, 4000L, 5L)]
    [InlineData(50, 4000L, 10L)]
    [InlineData(0, 4000L, 10L)]
    public void The_lower_of_the_setting_and_the_disk_applies(long setting, long? spare, long? limit) =>
        Assert.Equal(limit, KeyLimit.Of(IdempotencySettings.Usual with { MaxKeyRecords = setting }, records: 0, spare)?.Records);

    [Fact]
    public async Task A_day_of_a_thousand_keys_per_second_is_admitted_if_the_disk_has_space()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        nodes["n1"].FreeBytes.Value = 10 * Gibibyte;

        await nodes["n1"].Part<IdempotencyStore>().AdvanceAsync(from: 0, count: 94_000_000);

        Assert.Equal(OutcomeKind.Done, (await RunAsync(nodes["n1"], "new")).Outcome);
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("n2")]
    public async Task New_keys_are_rejected_while_expiry_can_still_write(string through)
    {
        var frequentTicks = IdempotencySettings.Usual with { Epoch = TimeSpan.FromMilliseconds(400) };
        var settings = RegisterNodes.Settings with { Idempotency = frequentTicks };
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel, settings);
        var withoutData = await nodes.StartAsync("n2", Cancel);
        await Eventually.HoldsAsync(() => withoutData.Replicas.View.WaitingFor is null);
        var node = nodes[through];
        var keys = node.Part<IdempotencyStore>();
        Assert.Equal(OutcomeKind.Done, (await RunAsync(node, "old")).Outcome);

        nodes["n1"].FreeBytes.Value = new NodeStorageOptions().KeepFree + KeyCapacity.RecordBytes;
        await Eventually.HoldsAsync(() => keys.IsFull);

        var rejected = await RunAsync(node, "new");
        Assert.Equal(OutcomeKind.Failed, rejected.Outcome);
        Assert.Contains("free disk space", rejected.Error, StringComparison.Ordinal);
        Assert.True((await RunAsync(node, "old")).IsRepeated);

        for (var period = 0; period < 27; period++)
            await keys.AdvanceAsync(period, count: 1);
        await Eventually.HoldsAsync(async () => await node.Transactions.FindAsync("old") is null);
    }

    private static Task<TransactionAnswer> RunAsync(RegisterNode node, string key) =>
        node.Transactions.ExecuteAsync(new TransactionRequest([], TransactionText.Steps("incr a 1"), []) { Name = key });
}
