namespace ActorDist.Cluster.Registers;

/// <summary>A remote message, serialized by <see cref="RegistersSerializer"/>.</summary>
internal interface IRegistersMessage;
