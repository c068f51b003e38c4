namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>A durable key of the replicator.</summary>
/// <param name="Key">The key.</param>
/// <param name="Digest">A hash of the stored bytes. Equal states have equal bytes.</param>
internal readonly record struct StoredState(string Key, ulong Digest);
