using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>CRDTs when nodes go away: the entries of a removed node are pruned, and values survive a restart of all nodes.</summary>
[FullTier]
public sealed class CrdtLossSpec : IAsyncLifetime
{
    private readonly CrdtNodes _nodes = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _nodes.InitializeAsync();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_removed_node_is_pruned_from_crdts_and_their_values_survive_a_full_restart()
    {
        var (set, counter) = (new CrdtName(CrdtTypes.Named("aw-graph"), "graph"), new CrdtName(CrdtTypes.Named("bounded-counter"), "stock"));
        foreach (var node in _nodes.Names)
        {
            await DoneAsync(node, set, new CrdtChange("add") { Element = $"by-{node}" });
            await DoneAsync(node, counter, new CrdtChange("inc") { By = 2 });
        }

        await DoneAsync("n3", counter, new CrdtChange("transfer") { To = "n1" });
        await _nodes.EndAsync("n3");
        await Eventually.HoldsAsync(
            async () => await CountedAsync("n1", set, "context") == 2 && await CountedAsync("n2", set, "context") == 2
                && await CountedAsync("n1", counter, "granted") == 2 && await CountedAsync("n2", counter, "granted") == 2,
            "nothing of n3 is left in the states of n1 and n2");
        await ShowsAsync(["n1", "n2"], set, """{"vertices":["by-n1","by-n2","by-n3"],"edges":[]}""");
        await ShowsAsync(["n1", "n2"], counter, "6");

        // The rights of n3 went to the node that pruned it, and none were lost.
        var rights = ((JsonObject)(await _nodes["n1"].GetRawAsync(counter, Cancel))[0]!["rights"]!).Sum(pair => pair.Value!.GetValue<long>());
        Assert.Equal(6, rights);

        await _nodes.StopAllAsync();
        foreach (var node in (string[])["n1", "n2"])
            await _nodes.StartAsync(node);
        await ShowsAsync(["n1", "n2"], set, """{"vertices":["by-n1","by-n2","by-n3"],"edges":[]}""");
        await ShowsAsync(["n1", "n2"], counter, "6");
    }

    [Fact]
    public async Task A_node_that_joins_is_no_majority_by_itself()
    {
        var name = new CrdtName(CrdtTypes.Named("pncounter"), "visitors");
        Assert.Equal(OutcomeKind.Done, (await _nodes["n1"].ChangeAsync(name, new CrdtChange("inc") { By = 5 }, CrdtLevel.Majority, Cancel)).Kind);
        await _nodes.StartAsync("n4", async crdts =>
        {
            Assert.Equal(5, (await crdts.GetAsync(name, CrdtLevel.Majority, Cancel)).Value!.GetValue<long>());
            Assert.Equal(OutcomeKind.Done, (await crdts.ChangeAsync(name, new CrdtChange("inc"), CrdtLevel.Majority, Cancel)).Kind);
            Assert.Equal(6, (await _nodes["n2"].GetAsync(name, CrdtLevel.Majority, Cancel)).Value!.GetValue<long>());
        });
    }

    [Fact]
    public async Task An_update_without_enough_confirmations_is_unknown_and_stays_applied_locally()
    {
        var name = new CrdtName(CrdtTypes.Named("pncounter"), "lonely");
        await DoneAsync("n1", name, new CrdtChange("inc"));
        await _nodes.StopReplicatorAsync("n2");
        var outcome = await _nodes["n1"].ChangeAsync(name, new CrdtChange("inc"), CrdtLevel.All, Cancel);
        Assert.Equal(OutcomeKind.Unknown, outcome.Kind);
        Assert.Contains("not confirmed by all", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(2, (await _nodes["n1"].GetAsync(name, CrdtLevel.Local, Cancel)).Value!.GetValue<long>());
        await Assert.ThrowsAsync<CrdtUnansweredException>(() => _nodes["n1"].GetAsync(name, CrdtLevel.All, Cancel));
    }

    [Fact]
    public async Task A_deleted_crdt_stays_deleted_after_a_full_restart()
    {
        var (kept, gone) = (new CrdtName(CrdtTypes.Named("aw-set"), "kept"), new CrdtName(CrdtTypes.Named("aw-set"), "gone"));
        await DoneAsync("n1", kept, new CrdtChange("add") { Element = "x" });
        await DoneAsync("n1", gone, new CrdtChange("add") { Element = "x" });
        Assert.Equal(OutcomeKind.Done, (await _nodes["n2"].DeleteAsync(gone, CrdtLevel.All, Cancel)).Kind);

        await _nodes.StopAllAsync();
        foreach (var node in (string[])["n1", "n2", "n3"])
            await _nodes.StartAsync(node);
        await ShowsAsync(_nodes.Names, kept, """["x"]""");
        foreach (var node in _nodes.Names)
        {
            Assert.Equal([kept], await _nodes[node].ListAsync(Cancel));
            var refused = await Assert.ThrowsAsync<CrdtRefusedException>(
                () => _nodes[node].ChangeAsync(gone, new CrdtChange("add") { Element = "x" }, CrdtLevel.Local, Cancel));
            Assert.Contains("was deleted", refused.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task With_a_stopped_replicator_an_update_is_unknown_and_a_read_fails()
    {
        var name = new CrdtName(CrdtTypes.Named("pncounter"), "silent");
        await DoneAsync("n1", name, new CrdtChange("inc"));
        await _nodes.StopReplicatorAsync("n1");
        var change = _nodes["n1"].ChangeAsync(name, new CrdtChange("inc"), CrdtLevel.Local, Cancel);
        var read = Assert.ThrowsAsync<CrdtUnansweredException>(() => _nodes["n1"].GetAsync(name, CrdtLevel.Local, Cancel));
        var list = Assert.ThrowsAsync<CrdtUnansweredException>(() => _nodes["n1"].ListAsync(Cancel));
        var outcome = await change;
        Assert.Equal(OutcomeKind.Unknown, outcome.Kind);
        Assert.Contains("may have been applied", outcome.Error, StringComparison.Ordinal);
        await Task.WhenAll(read, list);
    }

    private async Task DoneAsync(string node, CrdtName name, CrdtChange change)
    {
        var outcome = await _nodes[node].ChangeAsync(name, change, CrdtLevel.All, Cancel);
        Assert.True(outcome.Kind == OutcomeKind.Done, outcome.Error);
    }

    private async Task<int> CountedAsync(string node, CrdtName name, string what) =>
        ((JsonObject)(await _nodes[node].GetRawAsync(name, Cancel))[0]![what]!).Count;

    private Task ShowsAsync(IEnumerable<string> names, CrdtName name, string expected) => Eventually.HoldsAsync(
        async () =>
        {
            foreach (var node in names)
            {
                try
                {
                    if (!JsonNode.DeepEquals((await _nodes[node].GetAsync(name, CrdtLevel.Local, Cancel)).Value, JsonNode.Parse(expected)))
                        return false;
                }
                catch (CrdtRefusedException)
                {
                    // The node has not loaded the CRDT from its disk yet.
                    return false;
                }
            }

            return true;
        },
        $"{name} shows {expected}");
}
