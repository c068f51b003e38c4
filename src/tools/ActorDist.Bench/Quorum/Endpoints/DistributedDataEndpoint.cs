using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>Akka.DistributedData of a node: last-writer-wins registers, WriteMajority and ReadMajority.</summary>
/// <param name="node">The node's base URL.</param>
internal sealed class DistributedDataEndpoint(Uri node) : IStoreEndpoint
{
    private readonly NodeConnection _node = new(node);

    /// <inheritdoc/>
    public Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation) =>
        _node.ChangeAsync(Call.Put(PathOf(key), value) with { Repetition = Repetition.Never }, seen: null, cancellation);

    /// <inheritdoc/>
    public Task<EndpointReply> GetAsync(string key, CancellationToken cancellation) =>
        _node.ReadAsync(PathOf(key), seen: null, cancellation);

    /// <inheritdoc/>
    public void Dispose() => _node.Dispose();

    private static string PathOf(string key) => $"v1/distributed-data/{key}";
}
