using ActorDist.Bench.Registers;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>A client of one node of a replicated store.</summary>
internal interface IStoreEndpoint : IDisposable
{
    /// <summary>Writes a value to a majority of the replicas' disks.</summary>
    Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation);

    /// <summary>Reads from a majority of the replicas. A missing object yields no value.</summary>
    Task<EndpointReply> GetAsync(string key, CancellationToken cancellation);
}
