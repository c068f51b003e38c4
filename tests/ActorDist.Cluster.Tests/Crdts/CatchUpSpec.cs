using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>A joining node fetches the CRDTs of the others, even if DistributedData's own gossip does not run for minutes.</summary>
[FullTier]
public sealed class CatchUpSpec : IAsyncLifetime
{
    /// <summary>More than a page.</summary>
    private const int Objects = 1100;

    private readonly CrdtNodes _nodes = new() { Gossip = "10m" };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _nodes.InitializeAsync();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_node_with_an_empty_disk_catches_up_at_once_and_revives_no_deleted_crdt()
    {
        var (deleted, shared) = (Name("pncounter", "deleted"), Name("aw-set", "shared"));
        await DoneAsync(_nodes["n1"].ChangeAsync(deleted, new CrdtChange("inc"), CrdtLevel.All, Cancel));
        await DoneAsync(_nodes["n1"].DeleteAsync(deleted, CrdtLevel.All, Cancel));
        await _nodes.EndAsync("n3");
        _nodes.WipeDisk("n3");

        // These updates are local, so only the node that makes one has it.
        await DoneAsync(_nodes["n1"].ChangeAsync(shared, new CrdtChange("add") { Element = "x" }, CrdtLevel.Local, Cancel));
        await DoneAsync(_nodes["n2"].ChangeAsync(shared, new CrdtChange("add") { Element = "x" }, CrdtLevel.Local, Cancel));
        await DoneAsync(_nodes["n2"].ChangeAsync(shared, new CrdtChange("add") { Element = "y" }, CrdtLevel.Local, Cancel));
        await Parallel.ForEachAsync(Enumerable.Range(0, Objects), Cancel, async (i, cancel) => await DoneAsync(
            _nodes[i % 2 == 0 ? "n1" : "n2"].ChangeAsync(Name("resettable-counter", $"{i}"), new CrdtChange("inc") { By = i + 1 }, CrdtLevel.Local, cancel)));

        await _nodes.StartAsync("n3");
        await Eventually.HoldsAsync(async () => (await _nodes["n3"].ListAsync(Cancel)).Count == Objects + 1, "n3 has all objects");
        for (var i = 0; i < Objects; i++)
            Assert.Equal(i + 1, (await _nodes["n3"].GetAsync(Name("resettable-counter", $"{i}"), CrdtLevel.Local, Cancel)).Value!.GetValue<long>());
        Assert.Equal("""["x","y"]""", (await _nodes["n3"].GetAsync(shared, CrdtLevel.Local, Cancel)).Value!.ToJsonString());
        var refused = await Assert.ThrowsAsync<CrdtRefusedException>(() => _nodes["n3"].ChangeAsync(deleted, new CrdtChange("inc"), CrdtLevel.Local, Cancel));
        Assert.Contains("was deleted", refused.Message, StringComparison.Ordinal);
    }

    private static CrdtName Name(string type, string name) => new(CrdtTypes.Named(type), name);

    private static async Task DoneAsync(Task<CrdtOutcome> change) => Assert.Equal(OutcomeKind.Done, (await change).Kind);
}
