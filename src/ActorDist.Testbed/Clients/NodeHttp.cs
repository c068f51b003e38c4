using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Client;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Testbed.Clients;

/// <summary>The routes of nodes as ActorDist.Client asks them, but each request is sent to one node once: it is one operation of a history.</summary>
internal static class NodeHttp
{
    /// <summary>What requests go through that need no connection of their own.</summary>
    public static readonly SingleRequests Shared = new(new SocketsHttpHandler
    {
        SslOptions = LabCredentials.ClientOptions(),
        ConnectTimeout = TimeSpan.FromSeconds(2),
        // A connection that has been idle may have been to the last start of a node that was killed since.
        PooledConnectionIdleTimeout = TimeSpan.FromSeconds(1),
    });

    /// <summary>The bodies: camel case; what is missing or null against the declaration is no answer.</summary>
    public static JsonSerializerOptions Format { get; } = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>A body.</summary>
    public static HttpContent Json(object body) =>
        new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(body, body.GetType(), Format)) { Headers = { ContentType = new("application/json", "utf-8") } };

    /// <summary>Sends a request.</summary>
    /// <param name="method">GET asks only.</param>
    /// <param name="at">Where.</param>
    /// <param name="body">Its body; null for none.</param>
    /// <param name="patience">How long the answer is waited for.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <param name="headers">Those that have a value are sent.</param>
    public static async Task<Reply> SendAsync(
        HttpMethod method, Uri at, HttpContent? body, TimeSpan patience, CancellationToken cancellation, params IEnumerable<(string Name, string? Value)> headers)
    {
        using var request = new HttpRequestMessage(method, at) { Content = body };
        foreach (var (name, value) in headers)
        {
            if (value is not null)
                request.Headers.TryAddWithoutValidation(name, value);
        }

        return await Shared.SendAsync(LabCredentials.Authorize(RequestTrail.Note(request)), patience, cancellation);
    }

    /// <summary>Opens a stream.</summary>
    /// <param name="at">Where.</param>
    /// <param name="seen">The ID of the last message that the reader has; empty for none.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <exception cref="HttpRequestException">There is none.</exception>
    public static async Task<HttpResponseMessage> OpenAsync(Uri at, string seen, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, at);
        if (seen.Length > 0)
            request.Headers.Add("Last-Event-ID", seen);
        var (stream, reply) = await Shared.OpenAsync(LabCredentials.Authorize(request), Timeout.InfiniteTimeSpan, cancellation);
        return stream ?? throw Refusal(reply!, at);
    }

    /// <summary>Reads.</summary>
    /// <exception cref="HttpRequestException">There was no answer in time, or none of the expected form.</exception>
    public static async Task<T> GetAsync<T>(Uri at, TimeSpan patience, CancellationToken cancellation)
    {
        var reply = await SendAsync(HttpMethod.Get, at, body: null, patience, cancellation);
        // The connection may have been to a process that is no more: reading again does no harm.
        if (reply.Silence is { InnerException: IOException })
            reply = await SendAsync(HttpMethod.Get, at, body: null, patience, cancellation);
        return reply.Read<T>(at);
    }

    /// <summary>Reads the answer to a request that was done, or one of another status which the caller knows.</summary>
    /// <exception cref="HttpRequestException">It was not, or the answer has not the expected form.</exception>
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

    /// <summary>Hands an answer on that says that it was done, or that has another status which the caller knows.</summary>
    /// <exception cref="HttpRequestException">It was not, or it is not known; its status is that of the answer, where there was one.</exception>
    public static Reply Demand(this Reply reply, Uri at, params ReadOnlySpan<int> known) => reply.IsDone || known.Contains(reply.Status) ? reply : throw Refusal(reply, at);

    /// <summary>What histories say of a request: what was refused was certainly not done.</summary>
    /// <param name="reply">What came back.</param>
    /// <param name="isRead">A read changes nothing, whatever became of it.</param>
    public static OperationOutcome Known(this Reply reply, bool isRead = false) => reply.Outcome switch
    {
        // With 300 several values stand side by side after a change.
        Outcome.Decided => reply.IsDone || reply.Status == 300 ? OperationOutcome.Ok : OperationOutcome.Failed,
        Outcome.Unknown when !isRead => OperationOutcome.Unknown,
        _ => OperationOutcome.Failed,
    };

    private static HttpRequestException Refusal(Reply reply, Uri at) =>
        new($"{at}: {reply.Error}", reply.Silence, reply.Silence is null ? (HttpStatusCode)reply.Status : null);
}
