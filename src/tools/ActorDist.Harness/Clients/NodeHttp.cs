using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ActorDist.Client;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Clients;

/// <summary>
/// HTTP helpers built on ActorDist.Client. Each request goes to one node without retries, so that it is one operation in a history.
/// </summary>
internal static class NodeHttp
{
    public const string KeyHeader = CallKey.Header;

    /// <summary>The key that declines the protection from a resend.</summary>
    public const string NoKey = "none";

    /// <summary>The shared connection pool.</summary>
    public static readonly SingleRequests Shared = new(new SocketsHttpHandler
    {
        SslOptions = LabCredentials.ClientOptions(),
        ConnectTimeout = TimeSpan.FromSeconds(2),
        // Drop idle connections quickly, because they may belong to a node process that has since been killed.
        PooledConnectionIdleTimeout = TimeSpan.FromSeconds(1),
    });

    /// <summary>Camel-case JSON. A missing required field or an unexpected null is an error.</summary>
    public static JsonSerializerOptions Format { get; } = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Serializes a request body.</summary>
    public static HttpContent Json(object body) =>
        new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(body, body.GetType(), Format)) { Headers = { ContentType = new("application/json", "utf-8") } };

    /// <summary>Converts an object to the body of a <see cref="Call"/>.</summary>
    public static JsonObject Fields(object body) => JsonSerializer.SerializeToNode(body, body.GetType(), Format)!.AsObject();

    /// <summary>Sends one request with a timeout. Null headers are omitted. A POST without a key declines one.</summary>
    public static async Task<Reply> SendAsync(
        HttpMethod method, Uri at, HttpContent? body, TimeSpan patience, CancellationToken cancellation, params IEnumerable<(string Name, string? Value)> headers)
    {
        using var request = new HttpRequestMessage(method, at) { Content = body };
        foreach (var (name, value) in headers)
        {
            if (value is not null)
                request.Headers.TryAddWithoutValidation(name, value);
        }

        return await SendAsync(request, patience, cancellation);
    }

    /// <summary>Sends one request with the lab's token. A POST without a key declines one.</summary>
    public static Task<Reply> SendAsync(HttpRequestMessage request, TimeSpan patience, CancellationToken cancellation) =>
        Shared.SendAsync(LabCredentials.Authorize(RequestTrail.Note(DeclineKey(request))), patience, cancellation);

    /// <summary>Makes a POST without an idempotency key decline one, for a caller that never resends it.</summary>
    public static HttpRequestMessage DeclineKey(HttpRequestMessage request)
    {
        if (request.Method == HttpMethod.Post && !request.Headers.Contains(KeyHeader))
            request.Headers.Add(KeyHeader, NoKey);
        return request;
    }

    /// <summary>Opens an event stream, resuming after the given event ID unless it is empty.</summary>
    /// <exception cref="HttpRequestException">The stream could not be opened.</exception>
    public static async Task<HttpResponseMessage> OpenAsync(Uri at, string seen, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, at);
        if (seen.Length > 0)
            request.Headers.Add("Last-Event-ID", seen);
        var (stream, reply) = await Shared.OpenAsync(LabCredentials.Authorize(request), Timeout.InfiniteTimeSpan, cancellation);
        return stream ?? throw Refusal(reply!, at);
    }

    /// <summary>Sends a GET and parses the reply.</summary>
    /// <exception cref="HttpRequestException">There was no answer in time, or none of the expected form.</exception>
    public static async Task<T> GetAsync<T>(Uri at, TimeSpan patience, CancellationToken cancellation)
    {
        var reply = await SendAsync(HttpMethod.Get, at, body: null, patience, cancellation);
        // The pooled connection may belong to a dead process. A read is safe to retry.
        if (reply.Silence is { InnerException: IOException })
            reply = await SendAsync(HttpMethod.Get, at, body: null, patience, cancellation);
        return reply.Read<T>(at);
    }

    /// <summary>Parses a reply that succeeded or has one of the expected statuses.</summary>
    /// <exception cref="HttpRequestException">The status or the body is unexpected.</exception>
    public static T Read<T>(this Reply reply, Uri at, params ReadOnlySpan<int> known)
    {
        try
        {
            return JsonSerializer.Deserialize<T>(reply.Demand(at, known).Body, Format) ?? throw new JsonException("null");
        }
        catch (JsonException e)
        {
            throw new HttpRequestException($"{at} did not answer in the expected form: {e.Message}", e);
        }
    }

    /// <summary>Returns the reply if it succeeded or has one of the expected statuses.</summary>
    /// <exception cref="HttpRequestException">It has another status, which the exception carries, or the node did not answer.</exception>
    public static Reply Demand(this Reply reply, Uri at, params ReadOnlySpan<int> known) => reply.IsDone || known.Contains(reply.Status) ? reply : throw Refusal(reply, at);

    /// <summary>Maps a reply to a history outcome. Rejections and unanswered reads count as failed, because they have no effect.</summary>
    public static OperationOutcome Known(this Reply reply, bool isRead = false) => reply.Outcome switch
    {
        // Status 300 is a success that left siblings.
        Outcome.Decided => reply.IsDone || reply.Status == 300 ? OperationOutcome.Ok : OperationOutcome.Failed,
        Outcome.Unknown when !isRead => OperationOutcome.Unknown,
        _ => OperationOutcome.Failed,
    };

    private static HttpRequestException Refusal(Reply reply, Uri at) =>
        new($"{at}: {reply.Error}", reply.Silence, reply.Silence is null ? (HttpStatusCode)reply.Status : null);
}
