namespace ActorDist.Cluster.Events.Watching;

/// <summary>
/// Selects the proposed shard moves that an even spread requires. Akka counts only the shards that have a home. If it looks while some are
/// between two nodes, it aims too low and takes shards that then have to return.
/// </summary>
internal static class NeededMoves
{
    /// <param name="proposed">The shards that Akka would move.</param>
    /// <param name="regions">The shards of each region that stays in the cluster.</param>
    /// <param name="total">The number of all shards, including those without a home.</param>
    public static List<string> Among(IReadOnlySet<string> proposed, IReadOnlyList<IReadOnlyList<string>> regions, int total)
    {
        List<string> needed = [];
        if (regions.Count == 0)
            return needed;

        // In an even spread, each region has the share, and this many have one more.
        var (share, largerRegions) = Math.DivRem(total, regions.Count);
        var sizes = regions.Select(shards => shards.Count).ToArray();
        foreach (var (region, shards) in regions.Index())
        {
            foreach (var shard in shards.Where(proposed.Contains))
            {
                var hasTooMany = sizes[region] > share + 1;
                var isOneOfTooMany = sizes[region] > share && sizes.Count(size => size > share) > largerRegions;
                if (!hasTooMany && !isOneOfTooMany)
                    break;
                sizes[region]--;
                needed.Add(shard);
            }
        }

        return needed;
    }
}
