using System.Globalization;
using System.Net;
using System.Text.Json;
using ActorDist.Client;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Clients;

/// <summary>An HTTP client for a node's recipes.</summary>
/// <param name="node">The node's base URI.</param>
/// <param name="patience">The request timeout. The default exceeds any command's wait.</param>
/// <param name="http">The connection pool, or null for the shared one.</param>
internal sealed class RecipeHttpClient(Uri node, TimeSpan? patience = null, SingleRequests? http = null)
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(100);

    /// <summary>Opens a session.</summary>
    /// <exception cref="HttpRequestException">It was not opened.</exception>
    public async Task<string> OpenAsync(TimeSpan lease, CancellationToken cancellation) =>
        (await PostAsync("sessions", new { LeaseMs = (long)lease.TotalMilliseconds, Owner = "lab" }, cancellation)).Demand(node).Text("session")!;

    /// <summary>Renews a session.</summary>
    /// <returns>Whether it lives.</returns>
    /// <exception cref="HttpRequestException">It could not be renewed.</exception>
    public async Task<bool> RenewAsync(string session, CancellationToken cancellation) =>
        (await PostAsync("sessions/renew", new { Sessions = new[] { session } }, cancellation)).Demand(node).Json["lost"]!.AsArray().Count == 0;

    /// <summary>Ends a session.</summary>
    /// <returns>Whether it has ended for certain.</returns>
    public async Task<bool> CloseAsync(string session, CancellationToken cancellation) =>
        (await SendAsync(HttpMethod.Delete, $"sessions/{session}", body: null, cancellation)).Status is 200 or 404;

    /// <summary>Sends an operation to the recipe with the key kind/name.</summary>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public async Task<RecipeHttpReply> DoAsync(string key, string operation, object body, CancellationToken cancellation)
    {
        var reply = await TryAsync(key, operation, body, cancellation);
        return reply.Silence is null ? Read(reply) : throw new HttpRequestException($"{node}: {reply.Error}", reply.Silence);
    }

    /// <summary>Sends a command, without throwing if the node does not answer.</summary>
    public Task<Reply> TryAsync(string key, string operation, object body, CancellationToken cancellation) => PostAsync($"{key}/{operation}", body, cancellation);

    /// <summary>Parses a recipe's reply.</summary>
    public static RecipeHttpReply Read(Reply reply) => new(
        (HttpStatusCode)reply.Status, reply.Text("outcome") ?? "", (long?)reply.Json["token"] ?? 0, reply.Text("value"), reply.Text("error"))
    {
        Version = (long?)reply.Json["version"] ?? 0,
    };

    /// <summary>Waits for a newer state of a recipe.</summary>
    /// <param name="key">kind/name.</param>
    /// <param name="after">The version known; -1 for none.</param>
    /// <param name="wait">How long the node waits.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>Its version; null if none came in time.</returns>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public async Task<long?> NewerAsync(string key, long after, TimeSpan wait, CancellationToken cancellation)
    {
        var route = string.Create(CultureInfo.InvariantCulture, $"{key}?after={after}&waitMs={(long)wait.TotalMilliseconds}");
        return (long?)(await SendAsync(HttpMethod.Get, route, body: null, cancellation)).Demand(node, 304).Json["version"];
    }

    /// <summary>Reads a recipe's state.</summary>
    /// <exception cref="HttpRequestException">No quorum answered.</exception>
    public async Task<JsonElement> ShowAsync(string key, CancellationToken cancellation) =>
        (await SendAsync(HttpMethod.Get, key, body: null, cancellation)).Read<JsonElement>(node).GetProperty("state");

    private Task<Reply> PostAsync(string route, object body, CancellationToken cancellation) => SendAsync(HttpMethod.Post, route, NodeHttp.Json(body), cancellation);

    private async Task<Reply> SendAsync(HttpMethod method, string route, HttpContent? body, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(method, new Uri(node, $"v1/recipes/{route}")) { Content = body };
        NodeHttp.DeclineKey(request);
        return await (http ?? NodeHttp.Shared).SendAsync(LabCredentials.Authorize(RequestTrail.Note(request)), patience ?? Longest, cancellation);
    }
}
