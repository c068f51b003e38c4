using ActorDist.Harness.Clients;

namespace ActorDist.Harness.Requests;

/// <summary>Which node each shard lives on.</summary>
internal static class ShardHomes
{
    /// <summary>
    /// The node of each shard. Null if a region did not answer or two report the same shard, which can happen if it moves between their
    /// replies.
    /// </summary>
    public static IReadOnlyDictionary<string, string>? Of(ShardsView view)
    {
        var homes = new Dictionary<string, string>(StringComparer.Ordinal);
        return view.Complete && view.Regions.All(region => region.Shards.All(shard => homes.TryAdd(shard.ShardId, region.Name))) ? homes : null;
    }

    /// <summary>The shards that have moved, sorted by number.</summary>
    public static IReadOnlyList<ShardMove> Moves(IReadOnlyDictionary<string, string> before, IReadOnlyDictionary<string, string> after) =>
    [
        .. before
            .Where(old => after.TryGetValue(old.Key, out var now) && !string.Equals(now, old.Value, StringComparison.Ordinal))
            .Select(old => new ShardMove(old.Key, old.Value, after[old.Key]))
            .OrderBy(move => move.ShardId.Length).ThenBy(move => move.ShardId, StringComparer.Ordinal),
    ];
}

/// <summary>A shard that changed its node.</summary>
/// <param name="ShardId">The shard.</param>
/// <param name="From">Its node before.</param>
/// <param name="To">Its node now.</param>
internal sealed record ShardMove(string ShardId, string From, string To);
