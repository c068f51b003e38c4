using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Quorum;

/// <summary>
/// Riak's bug kv679 on real processes. A replica that loses its counter must not reuse a dot, because the other replicas would drop the new
/// write as already replaced.
/// </summary>
[FullTier]
public sealed class LostClockSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const int Writes = 8;
    private static readonly QuorumSettings All = new() { R = 3, Sloppy = false };

    [Fact]
    public async Task Killing_the_replica_that_assigns_dots_loses_no_write_and_revives_no_deleted_value()
    {
        var (key, node) = await PlaceAsync("killed");
        var deleted = await PlaceAsync("deleted", node);
        var acknowledged = await WriteAsync(node, key, "before");
        await WriteAsync(node, deleted, "before");
        var load = WriteUntilKilledAsync(node, key);
        await node.KillAsync(Cancellation);
        acknowledged.AddRange(await load);
        await DeleteAndWriteAsync(Cluster.Others(node)[0], deleted, "after");

        await Cluster.RestoreAsync(Cancellation);
        acknowledged.AddRange(await WriteAsync(node, key, "after"));
        Assert.Empty(acknowledged.Except(await ValuesAsync(key), StringComparer.Ordinal));
        Assert.Equal(["after"], (await ValuesAsync(deleted)).Distinct(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_write_on_a_replaced_disk_is_not_mistaken_for_an_old_one()
    {
        var (key, node) = await PlaceAsync("wiped");
        var acknowledged = await WriteAsync(node, key, "before");
        await node.KillAsync(Cancellation);
        node.WipeDisk();
        await Cluster.RestoreAsync(Cancellation);
        await Cluster.TakeInAsync(node, Cancellation);

        // The new disk's counter starts at 1 again, but under a new replica ID.
        var client = node.Client;
        QuorumWrite? again = null;
        await Eventually.HoldsAsync(
            async () =>
                (again = await client.QuorumPutAsync(key, "again", new() { W = 2, Sloppy = false }, context: null, Cancellation)).IsDone,
            () => $"{node.Name} takes writes in again: {again?.Error}");
        acknowledged.Add("again");
        Assert.Empty(acknowledged.Except(await ValuesAsync(key), StringComparer.Ordinal));
    }

    /// <summary>Returns an unused key and one of its primaries. That node assigns the dots of the puts that it receives.</summary>
    private async Task<(string Key, NodeProcess Primary)> PlaceAsync(string name)
    {
        var key = NewKey(name);
        return (key, Cluster.Node((await PrimariesAsync(key)).First()));
    }

    /// <summary>Another key that this node is a primary of.</summary>
    private async Task<string> PlaceAsync(string name, NodeProcess primary)
    {
        while (true)
        {
            var key = NewKey(name);
            if ((await PrimariesAsync(key)).Contains(primary.Name, StringComparer.Ordinal))
                return key;
        }
    }

    private static string NewKey(string name) => $"{name}/{Guid.NewGuid():N}";

    private async Task<IEnumerable<string>> PrimariesAsync(string key)
    {
        QuorumPlacement? placement = null;
        await Eventually.HoldsAsync(
            async () => (placement = await Cluster.Nodes[0].Client.PlacementAsync(key, Cancellation))
                .PreferenceList.Count == Cluster.Nodes.Count,
            () => $"the replicas are known: {placement?.PreferenceList.Count}");
        return placement!.Primaries;
    }

    /// <summary>A fallback stands in for the primary that is away, and hands over the deletion when it is back.</summary>
    private async Task DeleteAndWriteAsync(NodeProcess node, string key, string value)
    {
        var client = node.Client;
        QuorumRead? seen = null;
        await Eventually.HoldsAsync(
            async () => (seen = await client.QuorumGetAsync(key, new() { R = 2 }, Cancellation)).IsAnswered,
            () => $"{key} is read without the replica that was killed: {seen?.Error}");
        Assert.Equal(Writes, seen!.Values.Count);
        QuorumWrite? write = null;
        await Eventually.HoldsAsync(
            async () => (write = await client.QuorumDeleteAsync(key, new() { W = 3, Sloppy = true }, seen.Context!, Cancellation)).IsDone,
            () => $"{key} is deleted: {write?.Error}");
        Assert.Empty((await client.QuorumGetAsync(key, new() { R = 2 }, Cancellation)).Values);
        await Eventually.HoldsAsync(
            async () =>
                (write = await client.QuorumPutAsync(key, value, new() { W = 3, Sloppy = true }, context: null, Cancellation)).IsDone,
            () => $"{key} is written again: {write?.Error}");
    }

    /// <summary>Blind puts, so that each is a sibling of its own; all are acknowledged.</summary>
    private async Task<List<string>> WriteAsync(NodeProcess node, string key, string prefix)
    {
        var client = node.Client;
        List<string> acknowledged = [];
        for (var i = 0; i < Writes; i++)
        {
            var value = $"{prefix} {i}";
            QuorumWrite? write = null;
            await Eventually.HoldsAsync(
                async () =>
                    (write = await client.QuorumPutAsync(key, value, new() { W = 3, Sloppy = false }, context: null, Cancellation)).IsDone,
                () => $"{node.Name} writes '{value}': {write?.Error}");
            acknowledged.Add(value);
        }

        return acknowledged;
    }

    /// <summary>Sends puts without a context until one gets no answer. Returns the acknowledged values.</summary>
    private static async Task<IReadOnlyList<string>> WriteUntilKilledAsync(NodeProcess node, string key)
    {
        var client = node.Client;
        List<string> acknowledged = [];
        for (var i = 0; i < Writes; i++)
        {
            var value = $"meanwhile {i}";
            if (!(await client.QuorumPutAsync(key, value, new() { W = 2 }, context: null, Cancellation)).IsDone)
                break;
            acknowledged.Add(value);
        }

        return acknowledged;
    }

    /// <summary>Reads until read repair has made all primaries equal, and returns their values.</summary>
    private async Task<IReadOnlyList<string>> ValuesAsync(string key)
    {
        var client = Cluster.Nodes[0].Client;
        QuorumRead? read = null;
        await Eventually.HoldsAsync(
            async () => (read = await client.QuorumGetAsync(key, All, Cancellation)).IsAnswered
                && (await client.PlacementAsync(key, Cancellation)).IsWhole,
            () => $"all primaries of {key} hold the same: {read?.Error}");
        return read!.Values;
    }
}
