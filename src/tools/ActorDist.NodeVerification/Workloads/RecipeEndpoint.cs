using System.Text.Json;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// A recipe client for one node that may be dead, paused or partitioned. Calls time out and report failures instead of throwing.
/// </summary>
internal sealed class RecipeEndpoint(NodeProcess node)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(6);
    private readonly NodeClient _client = node.Client.Within(Patience);

    /// <summary>Sends a command.</summary>
    /// <returns>The outcome, and the reply if there was one. The reply may be a rejection.</returns>
    public async Task<(OperationOutcome Outcome, RecipeHttpReply? Reply)> DoAsync(string key, string operation, object body)
    {
        var reply = await _client.TryRecipeAsync(key, operation, body, CancellationToken.None);
        return reply.Outcome == Outcome.Decided ? (OperationOutcome.Ok, RecipeHttpReply.Of(reply)) : (reply.Known(), null);
    }

    /// <summary>Opens a session. Returns null on failure or an unknown outcome.</summary>
    public Task<string?> OpenAsync(TimeSpan lease) =>
        TryAsync<string?>(async () => await _client.OpenSessionAsync(lease, CancellationToken.None));

    /// <summary>Renews a session.</summary>
    /// <returns>Whether the session is alive, or null if unknown.</returns>
    public Task<bool?> RenewAsync(string session) =>
        TryAsync<bool?>(async () => await _client.RenewSessionAsync(session, CancellationToken.None));

    /// <summary>Tries to close a session. If that fails, it expires with its lease.</summary>
    public Task CloseAsync(string session) => _client.CloseSessionAsync(session, CancellationToken.None);

    /// <summary>Waits for a newer version. Returns null on a timeout or failure.</summary>
    public Task<long?> NewerAsync(string key, long after, TimeSpan wait) => TryAsync(() => _client.NewerAsync(key, after, wait, CancellationToken.None));

    /// <summary>Reads a recipe's state. Returns null on failure.</summary>
    public Task<JsonElement?> ShowAsync(string key) => TryAsync<JsonElement?>(async () => await _client.ShowAsync(key, CancellationToken.None));

    private static async Task<T?> TryAsync<T>(Func<Task<T?>> ask)
    {
        try
        {
            return await ask();
        }
        catch (HttpRequestException)
        {
            return default;
        }
    }
}
