using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers;

/// <summary>A node's view of the replica set.</summary>
/// <param name="Cluster">The cluster ID. Empty before bootstrap.</param>
/// <param name="Configuration">The newest configuration that this node knows.</param>
/// <param name="Reconfiguration">The current or last change that this node drove.</param>
/// <param name="WaitingFor">The reason that the node cannot serve registers yet, or null.</param>
public sealed record ReplicasView(
    string Cluster, Configuration Configuration, ReconfigurationStatus Reconfiguration, string? WaitingFor)
{
    /// <summary>
    /// After a completed change: the remaining and the removed replicas that were unreachable. Their disks may hold the only copy of some
    /// writes. A disk that was replaced under the same name is not listed.
    /// </summary>
    public IReadOnlyList<string> PassedOver { get; init; } = [];
}
