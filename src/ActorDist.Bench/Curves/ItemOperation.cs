using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;

namespace ActorDist.Bench.Curves;

/// <summary>Does something with one of many numbered things, through one node.</summary>
internal delegate Task<DoorReply> ItemOperation(NodeConnection node, int item, CancellationToken cancellation);
