using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;

namespace ActorDist.Bench.Curves;

/// <summary>Runs an operation on a numbered item through one node.</summary>
internal delegate Task<EndpointReply> ItemOperation(NodeConnection node, int item, CancellationToken cancellation);
