using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Tracks the placement of request shards, as seen by the first node.</summary>
internal sealed class ShardMoves(ExperimentCluster cluster)
{
    private IReadOnlyDictionary<string, string> _homes = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Counts the shards that moved since the last call, excluding newly allocated ones.</summary>
    public async Task<int> CountAsync(CancellationToken cancellation)
    {
        var (before, now) = (_homes, _homes);
        await ExperimentCluster.UntilAsync(
            async token =>
            {
                if (ShardHomes.Of(await cluster.Nodes[0].Client.ShardsAsync(token)) is not { } homes)
                    return false;
                now = homes;
                return true;
            },
            "every region reports its shards",
            cancellation);
        _homes = now;
        return ShardHomes.Moves(before, now).Count;
    }

    /// <summary>Waits until a node has a shard.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    public Task UntilServesAsync(string node, CancellationToken cancellation) => ExperimentCluster.UntilAsync(
        async token => (await cluster.Nodes[0].Client.ShardsAsync(token)).Regions
            .Any(region => string.Equals(region.Name, node, StringComparison.Ordinal) && region.Shards.Count > 0),
        $"{node} has a shard",
        cancellation);
}
