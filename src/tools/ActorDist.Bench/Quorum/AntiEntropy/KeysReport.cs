using ActorDist.Bench.Registers.Memory;

namespace ActorDist.Bench.Quorum.AntiEntropy;

/// <summary>Memory while keys were loaded, and rounds of anti-entropy over them.</summary>
/// <param name="Memory">The members' memory at each key count.</param>
/// <param name="Rounds">The rounds.</param>
internal sealed record KeysReport(IReadOnlyList<MemoryRow> Memory, IReadOnlyList<RoundRow> Rounds);
