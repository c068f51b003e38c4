using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Storage;

/// <summary>Published on the event stream when a durable key gets a new state.</summary>
/// <param name="Key">The key.</param>
/// <param name="Data">The state.</param>
/// <param name="IsLoaded">True if it was loaded at start-up, false if it is being stored.</param>
internal sealed record DurableKeyChanged(string Key, IReplicatedData Data, bool IsLoaded) : INoSerializationVerificationNeeded
{
    /// <summary>Whether the state is a tombstone. It is matched by name, because Akka's type is internal.</summary>
    public bool IsDeleted => Data.GetType().Name is "DeletedData";
}
