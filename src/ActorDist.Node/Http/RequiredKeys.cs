using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Management.Commands;

namespace ActorDist.Node.Http;

/// <summary>
/// Rejects a write that a resend would apply twice, unless it has an idempotency key or declines one. Tools and proxies resend a request
/// after a timeout or a 503, often without their user's knowledge.
/// </summary>
internal static class RequiredKeys
{
    private const int RandomDigits = 32;

    /// <summary>The <c>HttpContext.Items</c> key of a request that runs although a repeat could apply again.</summary>
    private static readonly object UnprotectedItem = new();

    /// <summary>Runs after routing. It removes the header of a request that declines, so that no handler takes it for a key.</summary>
    public static void UseRequiredKeys(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        var request = http.Request;
        var isDeclined = IsDeclined(request);
        if (isDeclined)
            request.Headers.Remove(RegisterHeaders.IdempotencyKeyName);

        var rule = http.GetEndpoint()?.Metadata.GetMetadata<RepeatRule>();
        if (rule is null or { Kind: RepeatKind.Harmless } || request.Headers.ContainsKey(RegisterHeaders.IdempotencyKeyName))
            return next(http);

        if (isDeclined || rule.Kind == RepeatKind.Accepted || rule.IsDeclinedBy(request))
        {
            http.Items[UnprotectedItem] = true;
            return next(http);
        }

        return ServeWithoutKeyAsync(http, next, rule);
    });

    public static bool IsDeclined(HttpRequest request) =>
        request.Headers[RegisterHeaders.IdempotencyKeyName] is [{ } key] && SentKey.Declines(key);

    /// <summary>Whether the request has no key, and a repeat could apply it again.</summary>
    public static bool IsUnprotected(HttpContext http) => http.Items.ContainsKey(UnprotectedItem);

    /// <summary>Whether the request can safely be sent again after a 503 with this body.</summary>
    public static bool MayRetry(HttpContext http, byte[] answer)
    {
        if (!IsUnprotected(http))
            return true;

        var body = JsonNode.Parse(answer)!;
        if (body["error"] is JsonObject otterError)
            return (string?)otterError["type"] is "ServiceUnavailable";

        return (string?)body["outcome"] is "failed";
    }

    /// <summary>Parses the body, and leaves it for the route's handler to read again.</summary>
    /// <exception cref="RefusedRequestException">The body is invalid or exceeds the limit in bytes.</exception>
    public static async ValueTask<T> PeekAsync<T>(HttpRequest request, int limit, Func<HttpRequest, ValueTask<T>> parse)
    {
        var bytes = await RequestBody.ReadAsync(request, limit, "body");
        request.Body = new MemoryStream(bytes);
        var body = await parse(request);
        request.Body = new MemoryStream(bytes);
        return body;
    }

    private static async Task ServeWithoutKeyAsync(HttpContext http, RequestDelegate next, RepeatRule rule)
    {
        if (await RejectionAsync(http, rule) is not { } rejection)
            await next(http);
        else if (rejection.Status == StatusCodes.Status503ServiceUnavailable)
            await IdempotentRequests.RejectAsync(http, rejection.Message);
        else
            await NodeJson.WriteErrorAsync(http, rejection.Status, rejection.Message);
    }

    private static async ValueTask<RefusedRequestException?> RejectionAsync(HttpContext http, RepeatRule rule)
    {
        try
        {
            var needsKey = await rule.NeedsKeyAsync(http.Request);
            return needsKey ? new RefusedRequestException(StatusCodes.Status428PreconditionRequired, Advice(http)) : null;
        }
        catch (RefusedRequestException refused)
        {
            return refused;
        }
        catch (FormatException e)
        {
            return RefusedRequestException.BadRequest(e.Message);
        }
        catch (QuorumUnavailableException e)
        {
            return new RefusedRequestException(StatusCodes.Status503ServiceUnavailable, e.Message);
        }
    }

    /// <summary>
    /// The key to paste is an ordinary one. With a short-lived key, "failed" covers only one attempt, and curl shows only the last.
    /// </summary>
    private static string Advice(HttpContext http)
    {
        var epoch = http.RequestServices.GetRequiredService<IdempotencyStore>().Epoch?.ToString(CultureInfo.InvariantCulture);
        return "Nothing was done: a resend would apply this write twice, so it requires an idempotency key. "
            + $"Add -H 'Idempotency-Key: {NewDigits()}' to this request and to its retries, and use a new key for each other write. "
            + $"A program that writes often should use short-lived keys such as actordist-auto.{epoch}.{NewDigits()}, "
            + "whose number is the response header Idempotency-Epoch. If you never resend the write, send the key none.";

        static string NewDigits() => RandomNumberGenerator.GetHexString(RandomDigits, lowercase: true);
    }
}
