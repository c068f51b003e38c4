namespace ActorDist.Core.Consensus.Bootstrap;

/// <summary>A node's durable bootstrap state.</summary>
/// <param name="Self">The replica ID and node name.</param>
/// <param name="Cluster">The cluster that the disk is permanently bound to, or null.</param>
/// <param name="Configuration">The newest known configuration.</param>
internal sealed record Standing(Member Self, string? Cluster, Configuration Configuration)
{
    /// <summary>Whether the node is first in its own seed list. Several are if the lists differ.</summary>
    internal bool IsFirstSeed { get; init; }
}
