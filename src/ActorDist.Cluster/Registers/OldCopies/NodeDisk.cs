using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>A node's data directory and the storage inside it.</summary>
internal sealed record NodeDisk(DataDirectory Directory, INodeStorage Storage);
