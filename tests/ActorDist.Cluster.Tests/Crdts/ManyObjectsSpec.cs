using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>Three nodes with too many keys for DistributedData to scan at every tick. Its own gossip never runs in this test.</summary>
[FullTier]
public sealed class ManyObjectsSpec : IAsyncLifetime
{
    private readonly CrdtNodes _nodes = new() { Gossip = "1h" };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _nodes.InitializeAsync();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Many_crdts_replicate_and_are_found_by_name_and_the_key_limit_rejects_new_ones()
    {
        foreach (var some in Enumerable.Range(2, CrdtNode.MaxKeys - 2).Chunk(100))
            await Task.WhenAll(some.Select(number => SetAsync("n1", number, CrdtLevel.All)));

        await SetAsync("n1", 0, CrdtLevel.All);
        Assert.Equal(Name(0), await _nodes["n2"].FindAsync(Name(0).Name, type: null, Cancel));
        await _nodes["n1"].DeleteAsync(Name(2), CrdtLevel.All, Cancel);
        await SetAsync("n1", 1, CrdtLevel.Local);
        await Eventually.HoldsAsync(async () => (await _nodes["n3"].ListAsync(Cancel)).Contains(Name(1)));
        Assert.Equal(CrdtRefusal.NotFound, await RefusalAsync(() => _nodes["n2"].FindAsync("none", type: null, Cancel)));
        Assert.Equal(CrdtRefusal.NotFound, await RefusalAsync(() => _nodes["n2"].FindAsync(Name(2).Name, type: null, Cancel)));

        // The deletion has freed one key, but not its name.
        Assert.Equal(CrdtRefusal.Conflict, await RefusalAsync(() => SetAsync("n3", 2, CrdtLevel.Local)));
        await SetAsync("n3", -2, CrdtLevel.All);
        Assert.Equal(CrdtRefusal.TooLarge, await RefusalAsync(() => SetAsync("n3", -1, CrdtLevel.Local)));
        Assert.Equal(CrdtRefusal.TooLarge, await RefusalAsync(() => _nodes.DocumentsOf("n3").EditAsync("note", new DocumentEdit(default, 0, 0, "a", "s", null), Cancel)));
        await SetAsync("n3", 7, CrdtLevel.All);

        // Deleting a set leaves 64 tombstones, also for parts that it never had.
        var set = new CrdtName(CrdtTypes.Named("aw-set"), "tags");
        await _nodes["n3"].DeleteAsync(Name(7), CrdtLevel.Local, Cancel);
        await _nodes["n3"].CreateAsync(set, CrdtLevel.Local, Cancel);
        await _nodes["n3"].DeleteAsync(set, CrdtLevel.Local, Cancel);
        await SetAsync("n3", -1, CrdtLevel.Local);
        Assert.Equal(CrdtRefusal.TooLarge, await RefusalAsync(() => SetAsync("n3", -3, CrdtLevel.Local)));
    }

    private static CrdtName Name(int number) => new(CrdtTypes.Named("lww-register"), $"r{number}");

    private static async Task<CrdtRefusal> RefusalAsync(Func<Task> act) => (await Assert.ThrowsAsync<CrdtRefusedException>(act)).Reason;

    private async Task SetAsync(string node, int number, CrdtLevel level)
    {
        var outcome = await _nodes[node].ChangeAsync(Name(number), new CrdtChange("set") { Value = "v" }, level, Cancel);
        Assert.True(outcome.Kind == OutcomeKind.Done, outcome.Error);
    }
}
