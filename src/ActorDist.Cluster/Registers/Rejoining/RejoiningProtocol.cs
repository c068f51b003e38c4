using ActorDist.Core.Lifecycle;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>The messages between nodes that belong to one cluster but are not yet in the same Akka membership.</summary>
internal static class RejoiningProtocol
{
    /// <summary>A node's report, with the UID of its actor system.</summary>
    public sealed record Here(PeerReport Report, long Uid) : IRegistersMessage;
}
