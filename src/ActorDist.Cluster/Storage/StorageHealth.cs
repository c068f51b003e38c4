namespace ActorDist.Cluster.Storage;

/// <summary>Disk health statistics.</summary>
/// <param name="Slowest">The highest write latency in the last 10 to 20 s, including writes still in progress.</param>
internal readonly record struct StorageHealth(TimeSpan Slowest);
