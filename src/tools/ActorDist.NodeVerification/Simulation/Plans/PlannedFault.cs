namespace ActorDist.NodeVerification.Simulation.Plans;

/// <summary>A scheduled fault.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="At">The start, in simulated milliseconds.</param>
/// <param name="Duration">The duration in milliseconds, for temporary faults.</param>
/// <param name="Node">The index of the affected node.</param>
/// <param name="Other">The other end of a cut link.</param>
internal sealed record PlannedFault(FaultKind Kind, int At, int Duration, int Node, int Other);
