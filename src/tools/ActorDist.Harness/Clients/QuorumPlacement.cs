namespace ActorDist.Harness.Clients;

/// <summary>An object's placement and replica states.</summary>
/// <param name="PreferenceList">All replicas in the key's order.</param>
/// <param name="Inspections">The state of each replica that answered.</param>
internal sealed record QuorumPlacement(IReadOnlyList<PlaceView> PreferenceList, IReadOnlyList<HoldingView> Inspections)
{
    /// <summary>The names of the key's primaries.</summary>
    public IEnumerable<string> Primaries => PreferenceList.Where(place => place.IsPrimary).Select(place => place.Node);

    /// <summary>Whether all primaries have answered and hold the same values.</summary>
    public bool IsWhole => HasConverged && Inspections.Any(holding => holding.Siblings > 0 && Primaries.Contains(holding.Node, StringComparer.Ordinal));

    /// <summary>Whether all primaries have answered and agree, even if the key was never written.</summary>
    public bool HasConverged
    {
        get
        {
            var primaries = Primaries.ToHashSet(StringComparer.Ordinal);
            var held = Inspections.Where(holding => primaries.Contains(holding.Node)).ToList();
            return held.Count == primaries.Count && held.TrueForAll(holding => string.Equals(holding.Digest, held[0].Digest, StringComparison.Ordinal));
        }
    }
}

/// <summary>An entry in a key's preference list.</summary>
/// <param name="Node">Its name.</param>
/// <param name="IsPrimary">Whether it is one of the key's primaries.</param>
/// <param name="IsUp">Whether the node that was asked believes that it can reach it.</param>
internal sealed record PlaceView(string Node, bool IsPrimary, bool IsUp);

/// <summary>One replica's copy of an object.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Siblings">The number of values.</param>
/// <param name="Digest">A hash that is equal for identical copies.</param>
internal sealed record HoldingView(string Node, int Siblings, string Digest);
