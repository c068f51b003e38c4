namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>After a repair, each shard has one owner, and the nodes' shares of each entity type differ by at most one.</summary>
internal static class EvenSpreadRule
{
    /// <summary>Describes why the shards are not spread evenly, or returns null.</summary>
    public static string? Problem(ClusterSample sample, IReadOnlyList<string> shards)
    {
        if (shards.FirstOrDefault(shard => sample.OwnersOf(shard).Count != 1) is { } unsettled)
            return $"the shard {unsettled} has {sample.OwnersOf(unsettled).Count} owners";

        foreach (var type in shards.GroupBy(shard => shard.Split('/')[0], StringComparer.Ordinal))
        {
            var shares = sample.Nodes.Select(node => (node.Name, Count: type.Count(node.Shards.Contains))).ToList();
            var most = shares.MaxBy(share => share.Count);
            var fewest = shares.MinBy(share => share.Count);
            if (most.Count - fewest.Count > 1)
                return $"{most.Name} runs {most.Count} {type.Key} shards, but {fewest.Name} runs {fewest.Count}";
        }

        return null;
    }
}
