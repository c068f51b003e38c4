using Akka.Actor;
using Akka.DistributedData;
using Akka.DistributedData.Internal;

namespace ActorDist.Cluster.Storage;

/// <summary>Published on the event stream when a durable key gets a new state.</summary>
/// <param name="Key">The key.</param>
/// <param name="Data">The state.</param>
/// <param name="IsLoaded">True if it was loaded at start-up, false if it is being stored.</param>
internal sealed record DurableKeyChanged(string Key, IReplicatedData Data, bool IsLoaded) : INoSerializationVerificationNeeded
{
    private static readonly IReplicatedData Tombstone = DataEnvelope.DeletedEnvelope.Data;

    public bool IsDeleted => IsTombstone(Data);

    public static bool IsTombstone(IReplicatedData data) => data.GetType() == Tombstone.GetType();
}
