using System.Text;
using System.Text.Json;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;
using ActorDist.Node.Http.Bodies;
using Microsoft.Extensions.Primitives;

namespace ActorDist.Node.Http;

/// <summary>
/// Implements idempotency keys for administration routes and the stores that do not use consensus. The response is stored under the key
/// and replayed to retries. A request interrupted by a crash is not run again, because it may have taken effect.
/// </summary>
internal static class IdempotentRequests
{
    private const int MaxBody = 1024 * 1024;

    /// <summary>How long a request keeps running after its client has disconnected, so that a retry can learn its outcome.</summary>
    private static readonly TimeSpan DisconnectGrace = TimeSpan.FromMinutes(1);

    /// <summary>The response headers that are stored and replayed.</summary>
    private static readonly string[] KeptHeaders = ["Content-Type", "ETag", "Quorum-Context", "Quorum-Session", "Quorum-Clock", "Quorum-Dot"];

    /// <summary>
    /// Runs each write with an idempotency key at most once, for the routes under the given prefixes and those with
    /// <see cref="AdministrationWrite"/>.
    /// </summary>
    public static void UseIdempotentRequests(this IApplicationBuilder app, params string[] prefixes)
    {
        var effects = new Lazy<NamedEffects>(app.ApplicationServices.GetRequiredService<NamedEffects>, LazyThreadSafetyMode.PublicationOnly);
        var acknowledged = new Lazy<AcknowledgedKeys>(
            app.ApplicationServices.GetRequiredService<AcknowledgedKeys>, LazyThreadSafetyMode.PublicationOnly);
        var paths = Array.ConvertAll(prefixes, prefix => new PathString(prefix));
        app.Use((http, next) =>
        {
            if (TokenGuard.IsRead(http.Request.Method) || !http.Request.Headers.TryGetValue(RegisterHeaders.IdempotencyKeyName, out var key))
                return next(http);
            if (acknowledged.Value.Receive(SentKey.Unquoted(key.ToString()), http.Request.Headers["Idempotency-Progress"]) is { } error)
                return NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, error);
            var isAnsweredOnce = IsBelow(http.Request.Path) || IsAdministration(http.Request);
            return isAnsweredOnce ? ServeChangeAsync(http, next) : next(http);
        });

        bool IsBelow(PathString path) => Array.Exists(paths, prefix => path.StartsWithSegments(prefix, StringComparison.OrdinalIgnoreCase));

        async Task ServeChangeAsync(HttpContext http, RequestDelegate next)
        {
            try
            {
                if (RegisterHeaders.IdempotencyKey(http.Request) is { } key && http.GetEndpoint() is RouteEndpoint endpoint)
                    await ServeOnceAsync(http, next, effects.Value, key, endpoint);
                else
                    await next(http);
            }
            catch (RefusedRequestException refused)
            {
                await NodeJson.WriteErrorAsync(http, refused.Status, refused.Message);
            }
        }
    }

    /// <summary>Answers a request that did nothing. If it has a key, an earlier attempt may have succeeded.</summary>
    public static Task RejectAsync(HttpContext http, string error, bool mayHaveKey = false) =>
        NotDoneAsync(http, mayHaveKey || MayBeRetry(http.Request) ? "unknown" : "failed", error);

    /// <summary>A client that generated its key has seen every attempt, and combines their outcomes itself.</summary>
    public static bool MayBeRetry(HttpRequest request) =>
        request.Headers.TryGetValue(RegisterHeaders.IdempotencyKeyName, out var key)
        && !GeneratedKey.Is(SentKey.Unquoted(key.ToString()))
        && !RequiredKeys.IsDeclined(request);

    private static async Task ServeOnceAsync(HttpContext http, RequestDelegate next, NamedEffects effects, string key, RouteEndpoint endpoint)
    {
        var body = await RequestBody.ReadAsync(http.Request, MaxBody, "body");
        http.Request.Body = new MemoryStream(body);
        var target = $"{http.Request.Method} {http.Request.Path}{http.Request.QueryString}";
        byte[] sent = [.. Encoding.UTF8.GetBytes(target), .. body];
        var canonical = CanonicalRequest.ContentOf(http.Request, endpoint, body);
        var storedObject = ObjectOf(http.Request);
        var writes = http.RequestServices.GetRequiredService<KeyedWrites>();
        using var admitted = storedObject is null ? null : await writes.EnterAsync(storedObject);
        if (storedObject is not null && admitted is null)
        {
            await RejectAsync(http, "A running backup has not saved this object yet. Retry with the same Idempotency-Key.");
            return;
        }

        // Claim the key under both the raw and the canonical path if they differ, because old records have only the raw one.
        string[] scopes = [$"{http.Request.Path}", CanonicalRequest.PathOf(http.Request, endpoint)];
        List<EffectClaim> claims = [];
        foreach (var scope in scopes.Distinct(StringComparer.Ordinal))
        {
            claims.Add(await effects.ClaimAsync(scope, key, sent, canonical));
            if (claims[^1].Standing == ClaimStanding.Mine)
                continue;
            await Task.WhenAll(claims.Select(effects.WithdrawAsync));
            await AnswerUnclaimedAsync(http, claims[^1]);
            return;
        }

        await ServeAsync(http, next, effects, claims);
    }

    private static bool IsAdministration(HttpRequest request) =>
        request.HttpContext.GetEndpoint()?.Metadata.GetMetadata<AdministrationWrite>() is not null;

    /// <summary>The object's name in a backup, or null for an administration route.</summary>
    private static string? ObjectOf(HttpRequest request)
    {
        if (IsAdministration(request))
            return null;
        if (CanonicalRequest.QuorumObjectOf(request) is { Length: > 0 } key)
            return StoreSnapshot.QuorumPrefix + key;
        return request.RouteValues["name"] is string name ? CrdtName.Prefix + name : null;
    }

    private static string AdviceIfInterrupted(HttpRequest request) => ObjectOf(request) is null
        ? "If this answer persists, check the cluster's state, and send it with a new key if it is still needed."
        : "If this answer persists, read the object with r=all once every node is back. "
            + "If the change is missing then, send it with a new key.";

    private static string AdviceWithoutMajority(HttpRequest request)
    {
        if (ObjectOf(request) is null)
            return ". A key requires a majority of the replicas. If there is none, send the request without a key";
        if (request.RouteValues.ContainsKey("name"))
            return ". To make a new update on this node alone, send it with w=local and no key";
        return "";
    }

    private static async Task AnswerUnclaimedAsync(HttpContext http, EffectClaim claim)
    {
        switch (claim.Standing)
        {
            case ClaimStanding.Answered:
                await AnswerAgainAsync(http.Response, claim.Answer);
                break;
            case ClaimStanding.Reused:
                await NodeJson.WriteErrorAsync(http, StatusCodes.Status422UnprocessableEntity, RegisterHeaders.KeyReused);
                break;
            case ClaimStanding.Begun:
                await NotDoneAsync(
                    http,
                    "unknown",
                    "A request with this Idempotency-Key is still running or was interrupted. It may have been done and will not run again. "
                    + AdviceIfInterrupted(http.Request));
                break;
            default:
                var advice = AdviceWithoutMajority(http.Request);
                await NotDoneAsync(http, claim.RefusedAs == OutcomeKind.Failed ? "failed" : "unknown", claim.Reason + advice);
                break;
        }
    }

    private static async Task ServeAsync(HttpContext http, RequestDelegate next, NamedEffects effects, List<EffectClaim> claims)
    {
        var response = http.Response;
        var sent = response.Body;
        using var kept = new MemoryStream();
        response.Body = kept;
        var disconnected = http.RequestAborted;
        using var abandoned = new CancellationTokenSource();
        await using var registration = disconnected.Register(() => abandoned.CancelAfter(DisconnectGrace));
        http.RequestAborted = abandoned.Token;
        try
        {
            await next(http);
            await response.BodyWriter.FlushAsync();
        }
        finally
        {
            response.Body = sent;
            http.RequestAborted = disconnected;
        }

        var answer = kept.ToArray();
        if (response.StatusCode < StatusCodes.Status500InternalServerError)
            await Task.WhenAll(claims.Select(claim => effects.EndAsync(claim, Keep(response, answer))));
        else if (IsFailed(answer))
            await Task.WhenAll(claims.Select(effects.WithdrawAsync));
        await WriteAsync(response, answer);
    }

    /// <summary>Whether the response guarantees that the request had no effect.</summary>
    private static bool IsFailed(byte[] answer)
    {
        try
        {
            using var json = JsonDocument.Parse(answer);
            return json.RootElement.ValueKind == JsonValueKind.Object
                && json.RootElement.TryGetProperty("outcome", out var outcome)
                && outcome.ValueEquals("failed");
        }
        catch (JsonException)
        {
            return false;
        }
    }

    /// <summary>
    /// Serializes a response for replay. If it is too large, only the status is kept. The client can read the value from the store.
    /// </summary>
    private static byte[] Keep(HttpResponse response, byte[] body)
    {
        var headers = KeptHeaders.Where(response.Headers.ContainsKey).ToDictionary(name => name, name => $"{response.Headers[name]}", StringComparer.Ordinal);
        var whole = JsonSerializer.SerializeToUtf8Bytes(new KeptAnswer(response.StatusCode, headers, body), NodeJsonContext.Default.KeptAnswer);
        return whole.Length <= NamedEffects.MaxAnswer
            ? whole
            : JsonSerializer.SerializeToUtf8Bytes(new KeptAnswer(response.StatusCode, [], []), NodeJsonContext.Default.KeptAnswer);
    }

    private static async Task AnswerAgainAsync(HttpResponse response, ReadOnlyMemory<byte> answer)
    {
        var kept = JsonSerializer.Deserialize(answer.Span, NodeJsonContext.Default.KeptAnswer)!;
        response.StatusCode = kept.Status;
        RegisterHeaders.MarkReplay(response, isReplay: true);
        foreach (var (name, value) in kept.Headers)
            response.Headers[name] = new StringValues(value);
        await WriteAsync(response, kept.Body);
    }

    /// <summary>
    /// Writes the body unless it is empty. Kestrel treats even an empty write to a 204 response as an error and closes the connection,
    /// breaking the client's next request.
    /// </summary>
    private static ValueTask WriteAsync(HttpResponse response, byte[] body) =>
        body.Length > 0 ? response.Body.WriteAsync(body, response.HttpContext.RequestAborted) : ValueTask.CompletedTask;

    private static Task NotDoneAsync(HttpContext http, string outcome, string error) =>
        NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new RegisterJson.NotDoneBody(outcome, error));
}

/// <summary>The stored response to a request with an idempotency key.</summary>
internal sealed record KeptAnswer(int Status, Dictionary<string, string> Headers, byte[] Body);
