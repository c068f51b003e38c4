namespace ActorDist.Management.Timelines;

/// <summary>Each observer's doubts about one member. The two sides of a partition disagree, so none of this is a fact about it.</summary>
internal sealed class Suspicions
{
    /// <summary>The observers whose own phi for the member is high.</summary>
    public HashSet<string> HighPhi { get; } = new(StringComparer.Ordinal);

    /// <summary>The observers that have lost their connection to it.</summary>
    public HashSet<string> Disconnected { get; } = new(StringComparer.Ordinal);

    /// <summary>When each observer began to list it as unreachable.</summary>
    public Dictionary<string, DateTimeOffset> UnreachableSince { get; } = new(StringComparer.Ordinal);

    /// <summary>The observers for which an "unreachable" step stands that no "reachable" step has followed.</summary>
    public HashSet<string> Reported { get; } = new(StringComparer.Ordinal);

    /// <summary>The time of the last "reachable" step.</summary>
    public DateTimeOffset? ClearedAt { get; set; }

    public bool AreHeldBy(string observer) => HighPhi.Contains(observer) || UnreachableSince.ContainsKey(observer);

    public void Forget(string observer)
    {
        HighPhi.Remove(observer);
        Disconnected.Remove(observer);
        UnreachableSince.Remove(observer);
        Reported.Remove(observer);
    }
}
