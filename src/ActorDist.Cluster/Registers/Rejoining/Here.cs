using ActorDist.Core.Lifecycle;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>The message between the lifecycles of two nodes: a report, with the UID of the sender's actor system.</summary>
internal sealed record Here(Whereabouts Report, long Uid) : IRegistersMessage;
