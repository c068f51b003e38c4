using System.Text;
using ActorDist.Client;

namespace ActorDist.Bench.Registers.Nodes;

/// <summary>The registers of a node.</summary>
/// <param name="node">The node's base URL.</param>
internal sealed class NodeRegisterEndpoint(Uri node) : IRegisterEndpoint, IDisposable
{
    private const string Route = "v1/registers/";
    private readonly NodeConnection _node = new(node);

    /// <inheritdoc/>
    public Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation) =>
        _node.ChangeAsync(Call.Put(Route + key, value), seen: null, cancellation);

    /// <inheritdoc/>
    public Task<EndpointReply> PutAsync(string key, ReadOnlyMemory<byte> value, Idempotency idempotency, CancellationToken cancellation)
    {
        if (idempotency != Idempotency.Unkeyed)
            return PutAsync(key, value, cancellation);

        var call = Call.Put(Route + key, value) with { Repetition = Repetition.Harmless };
        return _node.ChangeAsync(call, seen: null, cancellation);
    }

    /// <inheritdoc/>
    public Task<EndpointReply> IncrementAsync(string key, CancellationToken cancellation) =>
        _node.ChangeAsync(new Call(HttpMethod.Post, $"{Route}{key}/increment"), seen: null, cancellation);

    /// <inheritdoc/>
    public Task<EndpointReply> GetAsync(string key, bool stale, CancellationToken cancellation) =>
        _node.ReadAsync(stale ? $"{Route}{key}?read=stale" : Route + key, seen: null, cancellation);

    /// <inheritdoc cref="ISystemMember.CountOperationsAsync"/>
    public async Task<double?> CountOperationsAsync(CancellationToken cancellation)
    {
        var reply = await _node.ReadAsync("metrics", seen: null, cancellation);
        return reply.Value is { } page ? RegisterOperations.Parse(Encoding.UTF8.GetString(page.Span)) : null;
    }

    /// <summary>Closes the connection.</summary>
    public void Dispose() => _node.Dispose();
}
