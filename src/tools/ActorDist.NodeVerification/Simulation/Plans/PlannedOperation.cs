namespace ActorDist.NodeVerification.Simulation.Plans;

/// <summary>One operation of a client's script.</summary>
/// <param name="Kind">The operation type.</param>
/// <param name="Key">The register's index.</param>
/// <param name="Node">The index of the first node to try.</param>
/// <param name="Think">The pause after the previous operation, in milliseconds.</param>
/// <param name="Patience">Milliseconds until the client tries another node under the same operation ID.</param>
internal sealed record PlannedOperation(OperationKind Kind, int Key, int Node, int Think, int Patience);
