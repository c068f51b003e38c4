using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers;

/// <summary>The result of a register read.</summary>
/// <param name="Outcome">The reply.</param>
/// <param name="Before">The encoded state that this node knew before the read, or empty.</param>
internal readonly record struct KnownAnswer(Outcome Outcome, ReadOnlyMemory<byte> Before);
