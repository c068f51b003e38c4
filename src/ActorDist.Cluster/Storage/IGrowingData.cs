using Akka.DistributedData;

namespace ActorDist.Cluster.Storage;

/// <summary>Replicated data that tracks its last delta, so that a small update does not rewrite a large state.</summary>
internal interface IGrowingData : IReplicatedData
{
    /// <summary>A process-wide unique ID for this state.</summary>
    long Number { get; }

    /// <summary>Returns and clears the delta from the previous state. Null if it is unknown or too large.</summary>
    Growth? TakeGrowth();
}
