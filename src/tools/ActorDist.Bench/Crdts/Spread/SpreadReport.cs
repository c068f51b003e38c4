namespace ActorDist.Bench.Crdts.Spread;

/// <summary>The result of the CRDT replication benchmark.</summary>
/// <param name="Keys">Objects with one element each.</param>
/// <param name="Elements">Elements of the large set.</param>
/// <param name="Phases">The phases in order.</param>
/// <param name="Violation">Describes missing data, an oversized frame or an unreachable node. Null on success.</param>
internal sealed record SpreadReport(int Keys, int Elements, IReadOnlyList<SpreadPhase> Phases, string? Violation);

/// <summary>One phase of the replication benchmark.</summary>
/// <param name="Name">The phase's description.</param>
/// <param name="Seconds">How long it took.</param>
/// <param name="LongestHeartbeatMs">The longest heartbeat gap of a running member.</param>
/// <param name="Unreachable">How often a running member was seen as unreachable.</param>
/// <param name="FramesTooLarge">Messages dropped for exceeding the frame size.</param>
internal sealed record SpreadPhase(string Name, double Seconds, double LongestHeartbeatMs, int Unreachable, int FramesTooLarge);
