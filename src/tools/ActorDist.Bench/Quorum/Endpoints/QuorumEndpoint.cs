using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;

namespace ActorDist.Bench.Quorum.Endpoints;

/// <summary>The quorum store of a node: puts with w=2, gets with r=2.</summary>
/// <param name="node">The node's base URL.</param>
/// <param name="bucket">The bucket of all keys.</param>
/// <param name="contexts">The context cache that each put uses and refreshes, or null for blind puts.</param>
internal sealed class QuorumEndpoint(Uri node, string bucket, KnownContexts? contexts = null) : IStoreEndpoint
{
    private readonly NodeConnection _node = new(node);
    private readonly string _put = contexts is null ? "?w=2" : "?w=2&return-body=on";

    /// <inheritdoc/>
    public Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation)
    {
        var request = Call.Put(PathOf(key) + _put, value) with { Repetition = Repetition.Never };
        if (contexts is not null)
            request = contexts.AddTo(request, key);
        return _node.ChangeAsync(request, contexts is null ? null : response => contexts.Remember(key, response), cancellation);
    }

    /// <inheritdoc/>
    public Task<EndpointReply> GetAsync(string key, CancellationToken cancellation) => _node.ReadAsync(
        PathOf(key) + "?r=2",
        contexts is null ? null : response => contexts.Remember(key, response),
        cancellation);

    /// <inheritdoc/>
    public void Dispose() => _node.Dispose();

    private string PathOf(string key) => $"v1/quorum/{bucket}/{key}";
}
