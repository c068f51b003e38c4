using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum;

/// <summary>One replica's response to a request.</summary>
/// <param name="Replica">The replica.</param>
/// <param name="StandsFor">The primary that this fallback replaced, or null if the replica is a primary.</param>
/// <param name="Kind">The type of response.</param>
/// <param name="NeedsRepair">For a get, whether the replica's copy was out of date.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct ReplicaAnswer(Member Replica, Member? StandsFor, ReplicaAnswerKind Kind, bool NeedsRepair);
