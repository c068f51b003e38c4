using System.Text;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>
/// A Dynamo-style store that stays available in a minority partition. Concurrent writes are kept as siblings
/// until a client that has read them writes a replacement.
/// </summary>
public sealed class QuorumStore
{
    private readonly NodeRequests _nodes;

    internal QuorumStore(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Reads all siblings of a key, and the context needed to replace them.</summary>
    /// <exception cref="NotDoneException">Too few replicas answer.</exception>
    public async Task<QuorumObject> GetAsync(string bucket, string key, CancellationToken cancellation = default)
    {
        var reply = (await _nodes.SendAsync(HttpMethod.Get, Route(bucket, key), body: null, cancellation, ("Accept", "application/json"))).Expect(300, 404);
        var siblings = reply.Json["siblings"] as JsonArray ?? [];
        return new QuorumObject(
            [.. siblings.Select(sibling => (ReadOnlyMemory<byte>)(sibling!["value"] is { } text ? Encoding.UTF8.GetBytes((string)text!) : Convert.FromBase64String((string)sibling["base64"]!)))],
            reply.Headers.GetValueOrDefault("Quorum-Context"));
    }

    /// <summary>Writes a value.</summary>
    /// <param name="bucket">The bucket.</param>
    /// <param name="key">The key in it.</param>
    /// <param name="value">The value.</param>
    /// <param name="seen">The read whose values to replace. If null, the value is added as a sibling.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="NotDoneException">Too few replicas acknowledged the write. It may still take effect.</exception>
    public async Task PutAsync(string bucket, string key, ReadOnlyMemory<byte> value, QuorumObject? seen = null, CancellationToken cancellation = default) =>
        (await _nodes.SendAsync(HttpMethod.Put, Route(bucket, key), value, Repetition.Never, cancellation, ("Quorum-Context", seen?.Context))).Expect();

    /// <summary>Deletes the values that were read. Later writes are kept.</summary>
    /// <inheritdoc cref="PutAsync"/>
    public async Task DeleteAsync(string bucket, string key, QuorumObject seen, CancellationToken cancellation = default) =>
        (await _nodes.SendAsync(HttpMethod.Delete, Route(bucket, key), body: null, Repetition.Never, cancellation, ("Quorum-Context", seen.Context))).Expect();

    private static string Route(string bucket, string key) => $"v1/quorum/{Uri.EscapeDataString(bucket)}/{Uri.EscapeDataString(key)}";
}

/// <summary>The result of a quorum read.</summary>
/// <param name="Values">The siblings. Empty if the key is absent.</param>
/// <param name="Context">The causal context, or null if the key was never written.</param>
public sealed record QuorumObject(IReadOnlyList<ReadOnlyMemory<byte>> Values, string? Context);
