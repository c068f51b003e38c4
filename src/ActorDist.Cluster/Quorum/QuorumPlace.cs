namespace ActorDist.Cluster.Quorum;

/// <summary>An entry in a key's preference list.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="IsPrimary">Whether it is one of the key's n primaries; else it is a fallback.</param>
/// <param name="IsUp">Whether this node believes that it can reach it.</param>
internal sealed record QuorumPlace(string Node, bool IsPrimary, bool IsUp);
