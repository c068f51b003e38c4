using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Clients;

/// <summary>An HTTP client for a node's CRDT API. It reports each update as ok, failed or unknown.</summary>
/// <param name="node">The node's base URI.</param>
internal sealed class CrdtHttpClient(Uri node)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>Updates a CRDT. The level (local, majority or all) sets how many replicas must store the update before the reply.</summary>
    /// <exception cref="HttpRequestException">The update is invalid for the type.</exception>
    public Task<OperationOutcome> ChangeAsync(string type, string name, CrdtAct act, string level, CancellationToken cancellation) =>
        DoAsync(HttpMethod.Post, At(type, name, $"w={level}"), NodeHttp.Json(act), cancellation);

    /// <summary>Deletes a CRDT permanently, at the write level local, majority or all.</summary>
    /// <exception cref="HttpRequestException">It was already deleted.</exception>
    public Task<OperationOutcome> DeleteAsync(string type, string name, string level, CancellationToken cancellation) =>
        DoAsync(HttpMethod.Delete, At(type, name, $"w={level}"), body: null, cancellation);

    /// <summary>Whether a node says that an object was deleted.</summary>
    public async Task<bool> IsDeletedAsync(string type, string name, CancellationToken cancellation) =>
        (await NodeHttp.SendAsync(HttpMethod.Get, At(type, name, "r=local"), body: null, Patience, cancellation)).Status == 409;

    /// <summary>Reads a CRDT's value, or null if it does not exist.</summary>
    /// <exception cref="HttpRequestException">It could not be read.</exception>
    public async Task<JsonNode?> GetAsync(string type, string name, string level, CancellationToken cancellation)
    {
        var at = At(type, name, $"r={level}");
        var reply = (await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Patience, cancellation)).Demand(at, 404);
        return reply.Status == 404 ? null : reply.Json["value"];
    }

    /// <summary>Reads a counter, or null if it does not exist.</summary>
    public async Task<long?> CountAsync(string type, string name, string level, CancellationToken cancellation) =>
        (await GetAsync(type, name, level, cancellation))?.GetValue<long>();

    /// <summary>Reads a set's sorted elements. Empty if the set does not exist.</summary>
    public async Task<IReadOnlyList<string>> ElementsAsync(string type, string name, CancellationToken cancellation) =>
        await GetAsync(type, name, "local", cancellation) is JsonArray elements ? [.. elements.Select(element => element!.GetValue<string>())] : [];

    private static async Task<OperationOutcome> DoAsync(HttpMethod method, Uri at, HttpContent? body, CancellationToken cancellation)
    {
        var reply = await NodeHttp.SendAsync(method, at, body, Patience, cancellation);
        return (reply.Outcome == Outcome.Decided ? reply.Demand(at) : reply).Known();
    }

    private Uri At(string type, string name, string query) => new(node, $"v1/crdts/{type}/{name}?{query}");
}
