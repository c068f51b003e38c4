using System.Runtime.InteropServices;

namespace ActorDist.Core.Quorum;

/// <summary>A reply and the commit that must be durable before it is sent, or 0 if it need not wait.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct QuorumReply(QuorumProtocol.Message Message, long After);
