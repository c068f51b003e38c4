namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>What a written plan requires at one moment. It pins the tie-breaks and times that the general rules leave open.</summary>
/// <param name="At">Seconds after the workloads start, as for a fault.</param>
/// <param name="Exited">Exactly the nodes that have been downed so far, once for each time.</param>
/// <param name="ShardsOn">Every shard has one unpaused owner, which is one of these nodes.</param>
internal sealed record Expectation(double At, IReadOnlyList<string>? Exited = null, IReadOnlyList<string>? ShardsOn = null)
{
    public const string Check = "expect";

    /// <summary>Whether it requires something, at a valid time, of nodes that exist.</summary>
    public bool IsValid(IEnumerable<string> nodes)
    {
        string[] named = [.. Exited ?? [], .. ShardsOn ?? []];
        return At is >= 0 and <= 86_400 && (Exited ?? ShardsOn) is not null && !named.Except(nodes, StringComparer.Ordinal).Any();
    }

    /// <summary>Returns the violation, or null.</summary>
    public string? Problem(ClusterSample sample, IEnumerable<string> shards, IEnumerable<string> exited)
    {
        if (Exited is not null && !string.Equals(List(exited), List(Exited), StringComparison.Ordinal))
            return $"the nodes that have exited are {List(exited)} instead of {List(Exited)}";
        if (ShardsOn is null)
            return null;

        foreach (var shard in shards)
        {
            var owners = sample.OwnersOf(shard).ConvertAll(owner => owner.Name);
            if (owners is not [var only] || !ShardsOn.Contains(only, StringComparer.Ordinal))
                return $"the shard {shard} runs on {List(owners)} instead of one of {List(ShardsOn)}";
        }

        return null;
    }

    private static string List(IEnumerable<string> nodes) => $"[{string.Join(", ", nodes.Order(StringComparer.Ordinal))}]";
}
