using ActorDist.Bench.Registers;

namespace ActorDist.Bench.Quorum.Doors;

/// <summary>A client of one node of a replicated store.</summary>
internal interface IObjectDoor : IDisposable
{
    /// <summary>Writes a value to a majority of the replicas' disks.</summary>
    Task<DoorReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation);

    /// <summary>Reads from a majority of the replicas. A missing object yields no value.</summary>
    Task<DoorReply> GetAsync(string key, CancellationToken cancellation);
}
