namespace ActorDist.Bench.Registers.Memory;

/// <summary>The members' resource use at one key count.</summary>
/// <param name="System">The system.</param>
/// <param name="Keys">Keys acknowledged so far.</param>
/// <param name="PutsPerSecond">Since the last row.</param>
/// <param name="Repeated">Retries since the last row.</param>
/// <param name="Members">Each member's memory and disk use.</param>
internal sealed record MemoryRow(string System, int Keys, double PutsPerSecond, long Repeated, IReadOnlyList<MemberMemory> Members);
