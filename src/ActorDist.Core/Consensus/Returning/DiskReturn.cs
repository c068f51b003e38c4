namespace ActorDist.Core.Consensus;

/// <summary>
/// A node has started and does not know whether its disk is the one that it left: it may have been put back from a copy. It takes part once a
/// majority of the replicas, itself among them, has compared what it remembers of the disk and found nothing missing. Whoever knows that
/// something is missing ends it.
/// </summary>
/// <param name="self">The disk.</param>
public sealed class DiskReturn(ReplicaId self)
{
    private readonly HashSet<ReplicaId> _agreeing = [self];

    /// <summary>What is missing, as somebody remembers it; null while nobody has said so.</summary>
    public string? Lacks { get; private set; }

    /// <summary>Another node has compared.</summary>
    /// <param name="node">Its disk.</param>
    /// <param name="name">Its name.</param>
    /// <param name="lacks">What is missing; null for nothing.</param>
    public void Hear(ReplicaId node, string name, string? lacks)
    {
        if (lacks is null)
            _agreeing.Add(node);
        else
            Lacks ??= $"{lacks}, according to {name}";
    }

    /// <summary>Whether it may take part.</summary>
    /// <param name="configuration">The replicas that it knows.</param>
    public bool IsTrusted(Configuration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var votes = 0u;
        for (var i = 0; i < configuration.Members.Length; i++)
            votes |= _agreeing.Contains(configuration.Members[i].Id) ? 1u << i : 0;
        return Lacks is null && configuration.IsMajority(votes);
    }
}
