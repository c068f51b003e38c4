using System.Globalization;
using System.Text.Json;
using ActorDist.Client;

namespace ActorDist.Harness.Clients;

// A recipe's key is KIND/NAME. The caller renews its sessions itself, so that a history shows each renewal.
internal sealed partial class NodeClient
{
    /// <summary>Exceeds the wait of any command.</summary>
    private static readonly TimeSpan RecipeTimeout = TimeSpan.FromSeconds(100);

    /// <exception cref="HttpRequestException">It was not opened.</exception>
    public async Task<string> OpenSessionAsync(TimeSpan lease, CancellationToken cancellation) =>
        (await SendAsync(LiveSession.Opening(lease, "lab"), RecipeTimeout, cancellation)).Demand(node).Text("session")!;

    /// <returns>Whether the session lives.</returns>
    /// <exception cref="HttpRequestException">It could not be renewed.</exception>
    public async Task<bool> RenewSessionAsync(string session, CancellationToken cancellation) =>
        (await SendAsync(LiveSession.Renewal(session), RecipeTimeout, cancellation)).Demand(node).Json["lost"]!.AsArray().Count == 0;

    /// <returns>Whether the session has ended for certain.</returns>
    public async Task<bool> CloseSessionAsync(string session, CancellationToken cancellation) =>
        (await SendAsync(LiveSession.Closing(session), RecipeTimeout, cancellation)).Status is 200 or 404;

    /// <summary>Sends a command to a recipe.</summary>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public async Task<RecipeHttpReply> RecipeAsync(string key, string operation, object body, CancellationToken cancellation)
    {
        var reply = await TryRecipeAsync(key, operation, body, cancellation);
        return reply.Silence is null ? RecipeHttpReply.Of(reply) : throw new HttpRequestException($"{node}: {reply.Error}", reply.Silence);
    }

    /// <summary>Sends a command, without throwing if the node does not answer.</summary>
    public Task<Reply> TryRecipeAsync(string key, string operation, object body, CancellationToken cancellation) =>
        SendAsync(Call.Post($"v1/recipes/{key}/{operation}", NodeHttp.Fields(body)), RecipeTimeout, cancellation);

    /// <summary>Waits for a version of a recipe after the given one, which is -1 for none. Returns null if none came in time.</summary>
    public async Task<long?> NewerAsync(string key, long after, TimeSpan wait, CancellationToken cancellation)
    {
        var route = string.Create(CultureInfo.InvariantCulture, $"v1/recipes/{key}?after={after}&waitMs={(long)wait.TotalMilliseconds}");
        return (long?)(await SendAsync(Call.Get(route), RecipeTimeout, cancellation)).Demand(node, 304).Json["version"];
    }

    /// <summary>Reads a recipe's state.</summary>
    public async Task<JsonElement> ShowAsync(string key, CancellationToken cancellation) =>
        (await SendAsync(Call.Get($"v1/recipes/{key}"), RecipeTimeout, cancellation)).Read<JsonElement>(node).GetProperty("state");
}
