using System.Runtime.InteropServices;

namespace ActorDist.Core.Consensus;

/// <summary>A message between replicas, with its header.</summary>
/// <param name="From">The sending replica.</param>
/// <param name="To">The intended replica. A node with the same name but another disk must not answer.</param>
/// <param name="Cluster">The sender's cluster. Messages from other clusters are dropped.</param>
/// <param name="Epoch">The sender's configuration epoch. Other epochs are fenced off.</param>
/// <param name="Message">The message.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Envelope(ReplicaId From, ReplicaId To, string Cluster, long Epoch, RegisterProtocol.Message Message)
{
    /// <summary>
    /// The quorum does not need this message, so it may be delayed a few milliseconds to share a frame and an fsync with others.
    /// </summary>
    public bool MayWait { get; init; }
}
