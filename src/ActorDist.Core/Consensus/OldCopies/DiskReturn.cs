namespace ActorDist.Core.Consensus.OldCopies;

/// <summary>
/// Checks at start-up that a disk was not rolled back to an older copy. The node takes part once a majority of the replicas, including
/// itself, finds nothing missing. A single report of missing data fails the check.
/// </summary>
/// <param name="self">The disk.</param>
internal sealed class DiskReturn(ReplicaId self)
{
    private readonly HashSet<ReplicaId> _agreeing = [self];

    /// <summary>A peer's description of the missing data, or null if none was reported.</summary>
    public string? Lacks { get; private set; }

    /// <summary>Records a peer's result.</summary>
    /// <param name="node">The peer's replica ID.</param>
    /// <param name="name">The peer's name.</param>
    /// <param name="lacks">A description of the missing data, or null.</param>
    public void Hear(ReplicaId node, string name, string? lacks)
    {
        if (lacks is null)
            _agreeing.Add(node);
        else
            Lacks ??= $"{lacks}, according to {name}";
    }

    /// <summary>Whether the check has passed for this configuration.</summary>
    public bool IsTrusted(Configuration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var votes = 0u;
        for (var i = 0; i < configuration.Members.Length; i++)
            votes |= _agreeing.Contains(configuration.Members[i].Id) ? 1u << i : 0;
        return Lacks is null && configuration.IsMajority(votes);
    }
}
