namespace ActorDist.Core.Membership;

/// <summary>
/// How nodes come together that have no list of each other, but a place that lists where they are. Whoever is found is asked to let this node
/// join. A cluster is founded by one node only: the first by address of all that are listed, once every one of them answers, enough are
/// there and the list has stood still. While one is silent it may be in a cluster already, so nobody founds another.
/// </summary>
/// <param name="self">What the others know this node by.</param>
/// <param name="enough">How many nodes are needed to found a cluster.</param>
/// <param name="settled">How long the same nodes must have been found: lists reach some later than others.</param>
public sealed class Gathering(string self, int enough, TimeSpan settled)
{
    private string[] _found = [];
    private TimeSpan _since;

    /// <summary>Takes in what a look at the list gave.</summary>
    /// <param name="found">The nodes that answer, each by what the others know it by; this one is among them where it is listed.</param>
    /// <param name="silent">How many places are listed at which nobody answers.</param>
    /// <param name="now">The time on a clock that does not go backwards.</param>
    public GatheringStep Look(IEnumerable<string> found, int silent, TimeSpan now)
    {
        string[] all = [.. found.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        if (!all.SequenceEqual(_found, StringComparer.Ordinal))
            (_found, _since) = (all, now);
        string[] others = [.. all.Where(node => !string.Equals(node, self, StringComparison.Ordinal))];
        var waits = others.Length == all.Length ? "this node is not among the discovered nodes"
            : silent > 0 ? $"{silent} of {all.Length + silent} discovered nodes do not answer, and may already be in a cluster"
            : all.Length < enough ? $"{all.Length} of {enough} nodes are present"
            : !string.Equals(all[0], self, StringComparison.Ordinal) ? $"{all[0]} bootstraps the cluster"
            : now - _since < settled ? "the set of discovered nodes has just changed"
            : null;
        return waits is null ? new GatheringStep([self, .. others], Waits: null) : new GatheringStep(others, waits);
    }
}

/// <summary>What a node does next to be in a cluster.</summary>
/// <param name="Seeds">Whom to ask, in this order; where this node is the first it founds a cluster if all others say that they are in none.</param>
/// <param name="Waits">Why it founds none itself; null where it does.</param>
public sealed record GatheringStep(IReadOnlyList<string> Seeds, string? Waits);
