using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Storage;

/// <summary>On the event stream: the replicator has another state of a durable key.</summary>
/// <param name="Key">The key.</param>
/// <param name="Data">The state.</param>
/// <param name="IsLoaded">Whether it comes from the disk, at a start; else it is on its way there.</param>
internal sealed record DurableKeyChanged(string Key, IReplicatedData Data, bool IsLoaded) : INoSerializationVerificationNeeded
{
    /// <summary>Whether the state is the mark of a deleted key, whose type Akka keeps to itself.</summary>
    public bool IsDeleted => Data.GetType().Name is "DeletedData";
}
