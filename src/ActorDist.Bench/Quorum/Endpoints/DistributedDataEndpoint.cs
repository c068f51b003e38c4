using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>Akka.DistributedData of a node: last-writer-wins registers, WriteMajority and ReadMajority.</summary>
/// <param name="node">The node's HTTP/2 base URL.</param>
internal sealed class DistributedDataEndpoint(Uri node) : IStoreEndpoint
{
    private readonly NodeConnection _node = new(node);

    /// <inheritdoc/>
    public Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation) =>
        _node.ChangeAsync(_node.Request(HttpMethod.Put, PathOf(key), new ReadOnlyMemoryContent(value)), seen: null, cancellation);

    /// <inheritdoc/>
    public Task<EndpointReply> GetAsync(string key, CancellationToken cancellation) =>
        _node.ReadAsync(_node.Request(HttpMethod.Get, PathOf(key)), seen: null, cancellation);

    /// <inheritdoc/>
    public void Dispose() => _node.Dispose();

    private static string PathOf(string key) => $"v1/distributed-data/{key}";
}
