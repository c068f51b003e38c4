namespace ActorDist.Core.Lifecycle;

/// <summary>
/// Forms a cluster from service discovery instead of a seed list. The node tries to join every discovered node. Only the lowest address may
/// bootstrap, once enough nodes are listed, all of them answer and the list is stable. A silent node blocks bootstrap because it may
/// already be in a cluster.
/// </summary>
/// <param name="self">This node's advertised address.</param>
/// <param name="enough">The number of nodes required to bootstrap.</param>
/// <param name="settled">How long the list must be unchanged, because nodes see discovery updates at different times.</param>
internal sealed class Gathering(string self, int enough, TimeSpan settled)
{
    private string[] _found = [];
    private TimeSpan _since;

    /// <summary>Decides the next step from a discovery result.</summary>
    /// <param name="found">The advertised addresses of the nodes that answered, including this one if it is listed.</param>
    /// <param name="silent">The number of listed addresses that did not answer.</param>
    /// <param name="now">The time on a monotonic clock.</param>
    public GatheringStep Look(IEnumerable<string> found, int silent, TimeSpan now)
    {
        string[] all = [.. found.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        if (!all.SequenceEqual(_found, StringComparer.Ordinal))
        {
            _found = all;
            _since = now;
        }

        string[] others = [.. all.Where(node => !string.Equals(node, self, StringComparison.Ordinal))];
        if (others.Length == all.Length)
            return Wait("this node is not among the discovered nodes");
        if (silent > 0)
            return Wait($"{silent} of {all.Length + silent} discovered nodes do not answer, and may already be in a cluster");
        if (all.Length < enough)
            return Wait($"{all.Length} of {enough} nodes are present");
        if (!string.Equals(all[0], self, StringComparison.Ordinal))
            return Wait($"{all[0]} bootstraps the cluster");
        if (now - _since < settled)
            return Wait("the set of discovered nodes has just changed");
        return new GatheringStep([self, .. others], Waits: null);

        GatheringStep Wait(string reason) => new(others, reason);
    }
}

/// <summary>A node's next step in joining or forming a cluster.</summary>
/// <param name="Seeds">The seed nodes, in order. If this node is first, it bootstraps unless another seed is in a cluster.</param>
/// <param name="Waits">Why this node may not bootstrap, or null if it may.</param>
internal sealed record GatheringStep(IReadOnlyList<string> Seeds, string? Waits);
