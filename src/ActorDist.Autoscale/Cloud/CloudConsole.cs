using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud;

/// <summary>An admin client for the simulated cloud. It reads the servers and the ledger, and injects faults.</summary>
internal sealed class CloudConsole(CloudSettings settings) : IDisposable
{
    private const int MostReplyBytes = 8 * 1024 * 1024;
    private readonly HttpClient _http = new() { BaseAddress = settings.Url, Timeout = settings.Timeout, MaxResponseContentBufferSize = MostReplyBytes };

    /// <summary>Gets the totals over all groups: <c>servers, created, groups, refused</c>.</summary>
    /// <exception cref="CloudConsoleException">The cloud did not respond, or rejected the request.</exception>
    public Task<JsonObject> TotalsAsync() => SendAsync(HttpMethod.Get, "v1/totals");

    /// <summary>A group's servers, up to 1000 of them: <c>servers[{id, name, status, token, epoch, created, label}]</c>.</summary>
    /// <inheritdoc cref="TotalsAsync"/>
    public Task<JsonObject> ServersAsync(string group) => SendAsync(HttpMethod.Get, $"v1/servers?group={Uri.EscapeDataString(group)}");

    /// <summary>
    /// Gets the log of applied and rejected calls: <c>entries[{seq, at, action, server, group, token, epoch, detail}]</c>.
    /// </summary>
    /// <param name="group">The group to filter by, or null for all groups.</param>
    /// <param name="after">The sequence number to start after.</param>
    /// <param name="limit">The maximum number of entries.</param>
    /// <inheritdoc cref="TotalsAsync"/>
    public Task<JsonObject> LedgerAsync(string? group, int after, int limit) => SendAsync(
        HttpMethod.Get, $"v1/ledger?after={after}&limit={limit}{(group is null ? "" : $"&group={Uri.EscapeDataString(group)}")}");

    /// <summary>
    /// Lists the injected faults: <c>faults[{fault{kind, operation, group, times, delay, status, limit}, left, met}]</c>.
    /// </summary>
    /// <inheritdoc cref="TotalsAsync"/>
    public Task<JsonObject> FaultsAsync() => SendAsync(HttpMethod.Get, "v1/faults");

    /// <summary>Injects a fault: <c>{kind, operation?, group?, times?, delay?, status?, limit?}</c>.</summary>
    /// <inheritdoc cref="TotalsAsync"/>
    public Task<JsonObject> AddFaultAsync(JsonObject fault) => SendAsync(HttpMethod.Post, "v1/faults", fault);

    /// <summary>Removes all injected faults.</summary>
    /// <inheritdoc cref="TotalsAsync"/>
    public Task<JsonObject> HealAsync() => SendAsync(HttpMethod.Delete, "v1/faults");

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private async Task<JsonObject> SendAsync(HttpMethod method, string route, JsonObject? body = null)
    {
        if (settings.Url is null)
        {
            throw new CloudConsoleException(settings.OpenStack is not null
                ? "These commands require the simulated cloud, but this node uses OpenStack. Try: openstack server list"
                : "This node has no cloud: set actordist.autoscale.cloud.url, or run 'lab cluster up' (cluster.sh up in a checkout).");
        }

        try
        {
            using var request = new HttpRequestMessage(method, route) { Content = body is null ? null : JsonContent.Create(body) };
            using var reply = await _http.SendAsync(request);
            var answer = await reply.Content.ReadFromJsonAsync<JsonObject>();
            return reply.IsSuccessStatusCode && answer is not null
                ? answer
                : throw new CloudConsoleException($"The cloud refused: {answer?["error"]?["message"] ?? (JsonNode)$"HTTP {(int)reply.StatusCode}"}");
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or JsonException)
        {
            throw new CloudConsoleException(
                $"The cloud at {settings.Url} does not answer: {e.Message} Run 'lab cluster status' (cluster.sh status in a checkout).", e);
        }
    }
}

/// <summary>Thrown if the simulated cloud is unavailable or rejects an admin request.</summary>
internal sealed class CloudConsoleException : Exception
{
    /// <summary>Creates an exception for a rejected request.</summary>
    public CloudConsoleException(string message)
        : base(message)
    {
    }

    /// <summary>Creates an exception for a request that got no valid response.</summary>
    public CloudConsoleException(string message, Exception inner)
        : base(message, inner)
    {
    }
}
