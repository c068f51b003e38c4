using System.Text.Json.Serialization;

namespace ActorDist.Harness.Clients;

/// <summary>A client of one node's quorum store HTTP API.</summary>
internal sealed class QuorumHttpClient(Uri node)
{
    /// <summary>The token that starts a new session.</summary>
    public const string NewSession = "new";

    private const string ContextHeader = "Quorum-Context";
    private const string SessionHeader = "Quorum-Session";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Writes a text value.</summary>
    /// <param name="key">bucket/name.</param>
    /// <param name="value">The text.</param>
    /// <param name="query">Query parameters such as <c>w=2</c>, or empty.</param>
    /// <param name="context">The context of the values to replace, or null for a blind put.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <param name="session">The session's token for this key, or <see cref="NewSession"/>; null for none.</param>
    public Task<QuorumWrite> PutAsync(
        string key, string value, string query, string? context, CancellationToken cancellation, string? session = null) =>
        WriteAsync(HttpMethod.Put, key, new StringContent(value), query, context, session, cancellation);

    /// <summary>Deletes the values that the context covers.</summary>
    public Task<QuorumWrite> DeleteAsync(string key, string query, string context, CancellationToken cancellation) =>
        WriteAsync(HttpMethod.Delete, key, body: null, query, context, session: null, cancellation);

    /// <summary>Gets all values.</summary>
    /// <param name="key">bucket/name.</param>
    /// <param name="query">Query parameters such as <c>r=1</c>, or empty.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <param name="session">The session's token for this key, or <see cref="NewSession"/>; null for none.</param>
    public async Task<QuorumRead> GetAsync(string key, string query, CancellationToken cancellation, string? session = null)
    {
        var at = At("v1/quorum/", key, query);
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Patience, cancellation, (SessionHeader, session), ("Accept", "application/json"));
        if (reply.Status is not (200 or 300 or 404))
            return new QuorumRead(IsAnswered: false, [], Context: null, Clock: null, reply.Error);
        var found = reply.Status == 404 ? new Body([]) : reply.Read<Body>(at, 300);
        return new QuorumRead(
            IsAnswered: true, [.. found.Siblings.Select(sibling => sibling.Value ?? "")], reply.Headers.GetValueOrDefault(ContextHeader), found.Clock, Error: null)
        {
            WrittenAt = found.Siblings.FirstOrDefault()?.WrittenAt,
            Session = reply.Headers.GetValueOrDefault(SessionHeader),
        };
    }

    /// <summary>Returns this node's view of an object's placement, with the state of each replica that answers.</summary>
    /// <exception cref="HttpRequestException">The node does not answer.</exception>
    public Task<QuorumPlacement> PlacementAsync(string key, CancellationToken cancellation) =>
        NodeHttp.GetAsync<QuorumPlacement>(At("v1/quorum-replicas/", key, ""), Patience, cancellation);

    private async Task<QuorumWrite> WriteAsync(
        HttpMethod method, string key, HttpContent? body, string query, string? context, string? session, CancellationToken cancellation)
    {
        var reply = await NodeHttp.SendAsync(
            method, At("v1/quorum/", key, query), body, Patience, cancellation, (ContextHeader, context), (SessionHeader, session));
        return new QuorumWrite(reply.Known(), reply.Headers.GetValueOrDefault("Quorum-Dot"), reply.IsDone ? null : reply.Error)
        {
            Session = reply.Headers.GetValueOrDefault(SessionHeader),
        };
    }

    private Uri At(string route, string key, string query)
    {
        var slash = key.IndexOf('/', StringComparison.Ordinal);
        var path = $"{route}{Uri.EscapeDataString(key[..slash])}/{Uri.EscapeDataString(key[(slash + 1)..])}";
        return new Uri(node, query.Length == 0 ? path : $"{path}?{query}");
    }

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
    private sealed record Body(IReadOnlyList<SiblingBody> Siblings, string? Clock = null);

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
    private sealed record SiblingBody(string? Value = null, string? WrittenAt = null);
}
