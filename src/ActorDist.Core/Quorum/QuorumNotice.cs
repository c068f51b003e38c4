using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum;

/// <summary>A monitoring event about one key and one peer replica.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct QuorumNotice(QuorumNoticeKind Kind, QuorumKey Key, ReplicaId Replica);

/// <summary>The kind of a monitoring event.</summary>
internal enum QuorumNoticeKind : byte
{
    /// <summary>A hint was stored for the unreachable peer.</summary>
    HintStored,

    /// <summary>The peer has durably stored a hinted write.</summary>
    HintDelivered,

    /// <summary>A get found the peer's copy stale and sent it a repair.</summary>
    ReadRepaired,

    /// <summary>Anti-entropy with the peer updated the local copy.</summary>
    Exchanged,
}
