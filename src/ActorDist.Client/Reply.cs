using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>
/// The response or transport error of one attempt. All clients and recorded test histories use this type to classify outcomes.
/// </summary>
internal sealed record Reply
{
    public const string ClusterHeader = "Cluster-Id";

    private const string ConditionHeader = "Node-Condition";

    private JsonObject? _json;

    private Reply()
    {
    }

    /// <summary>The HTTP status, or 0 if there was no response.</summary>
    public int Status { get; private init; }

    public byte[] Body { get; private init; } = [];

    /// <summary>The response headers. Repeated values are joined with commas.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; private init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The transport error or timeout, or null if there was a response.</summary>
    public Exception? Silence { get; private init; }

    /// <summary>
    /// Classifies the attempt. Without a response, it failed for certain only if it was never sent. A status below 500, or 507, is
    /// definite unless the key is still in progress. Other statuses may come from a proxy, so they are unknown unless the body says
    /// "failed".
    /// </summary>
    public Outcome Outcome
    {
        get
        {
            if (Silence is not null)
                return IsUnsent(Silence) ? Outcome.NotDone : Outcome.Unknown;

            if (IsBeingDecided)
                return Outcome.Unknown;

            if (Status is < 500 or 507)
                return Outcome.Decided;

            return Text("outcome") is "failed" ? Outcome.NotDone : Outcome.Unknown;
        }
    }

    /// <summary>Classifies an attempt that did not end its call.</summary>
    public Failure Failure
    {
        get
        {
            if (IsForeign)
                return Failure.UnusableAddress;

            if (Outcome == Outcome.Unknown)
                return Failure.Unknown;

            if (IsFromAnotherCluster || Silence?.InnerException is AuthenticationException)
                return Failure.UnusableAddress;

            return Text("retryable") is "false" ? Failure.Permanent : Failure.Transient;
        }
    }

    /// <summary>The cluster of the node that responded, or null if it did not say.</summary>
    public string? ClusterId => Headers.GetValueOrDefault(ClusterHeader);

    /// <summary>Whether the node says that it is slow, or cannot read from a quorum.</summary>
    public bool AdvisesAnotherNode => Headers.ContainsKey(ConditionHeader);

    /// <summary>Whether the node could not complete the quorum read of a probe in time.</summary>
    public bool LacksQuorum => Headers.GetValueOrDefault(ConditionHeader) is "no-quorum";

    public bool IsFromAnotherCluster { get; init; }

    /// <summary>Whether something other than a node answered, such as a proxy that has lost its route.</summary>
    public bool IsForeign { get; private init; }

    /// <summary>Whether the response names a proxy that it has passed. Nodes send neither header.</summary>
    public bool IsRelayed => Headers.ContainsKey("Server") || Headers.ContainsKey("Via");

    /// <summary>Whether the response repeats the result of an earlier request with the same key or ID.</summary>
    public bool IsReplay => Headers.GetValueOrDefault("Idempotent-Replayed") is "true";

    public bool IsDone => Status is >= 200 and < 300;

    /// <summary>The body as a JSON object, or an empty object if it is not one.</summary>
    public JsonObject Json => _json ??= Parse();

    /// <summary>The node's error message, or else the transport error or status.</summary>
    public string Error
    {
        get
        {
            if (Silence is not null)
                return Silence.GetBaseException().Message;

            var message = Json["error"];
            if (message is JsonObject structured)
                message = structured["message"];

            message ??= (Json["reasons"] as JsonArray)?.FirstOrDefault();
            return message?.ToString() ?? $"HTTP {Status}";
        }
    }

    /// <summary>The pause that the Retry-After header asks for, or null. Nodes send seconds, and a proxy may send a date.</summary>
    public TimeSpan? RetryAfter => RetryConditionHeaderValue.TryParse(Headers.GetValueOrDefault("Retry-After"), out var header)
        ? header.Delta ?? header.Date - DateTimeOffset.UtcNow
        : null;

    /// <summary>The body as text.</summary>
    public string BodyText => Encoding.UTF8.GetString(Body);

    /// <summary>An earlier request with the same idempotency key, possibly from this client, is still in progress.</summary>
    private bool IsBeingDecided =>
        Status == 409 && Json["error"] is JsonObject error && error["type"]?.ToString() is "IdempotencyKeyInProgress";

    /// <summary>Reads a whole response.</summary>
    public static async Task<Reply> OfAsync(HttpResponseMessage response, CancellationToken cancellation) => new()
    {
        Status = (int)response.StatusCode,
        Body = await response.Content.ReadAsByteArrayAsync(cancellation),
        Headers = response.Headers.Concat(response.Content.Headers)
            .ToDictionary(header => header.Key, header => string.Join(", ", header.Value), StringComparer.OrdinalIgnoreCase),
    };

    /// <summary>Creates a reply for a transport error or timeout.</summary>
    public static Reply Without(Exception silence) => new() { Silence = silence };

    /// <summary>Creates a reply for a request that reached no node that could execute it.</summary>
    public static Reply Unsent(string reason) => Without(new HttpRequestException(HttpRequestError.ConnectionError, reason));

    /// <summary>Creates a reply for a response that did not come from a node. The address then counts as unusable.</summary>
    public static Reply Foreign(int status)
    {
        var reason = $"HTTP {status} came without the header {ClusterHeader}, so it is not from a node. Check the address and its proxy";
        var reply = status >= 400 ? Unsent(reason) : Without(new IOException(reason));
        return reply with { IsForeign = true };
    }

    /// <summary>
    /// Whether an exception is a transport error or timeout rather than the caller's own cancellation. .NET throws a bare SocketException
    /// if a connection closes while it is being established.
    /// </summary>
    public static bool IsSilence(Exception error, CancellationToken cancellation = default) => error switch
    {
        HttpRequestException or IOException or SocketException => true,
        OperationCanceledException => !cancellation.IsCancellationRequested,
        _ => false,
    };

    /// <summary>A field of the body as text.</summary>
    public string? Text(string field) => Json[field]?.ToString();

    /// <summary>Returns this reply if its status is 2xx or one of those given.</summary>
    /// <exception cref="RefusedException">The status is unexpected.</exception>
    public Reply Expect(params ReadOnlySpan<int> statuses) =>
        IsDone || statuses.Contains(Status) ? this : throw new RefusedException(Status, Error);

    /// <summary>
    /// Whether the request was never sent. This relies on every write having a body, even an empty one. .NET silently resends a bodiless
    /// request if a reused connection breaks, and a connection error on that resend says nothing about the first send.
    /// </summary>
    private static bool IsUnsent(Exception silence) => silence is HttpRequestException
    {
        HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError,
    };

    private JsonObject Parse()
    {
        try
        {
            return Body.Length > 0 && JsonNode.Parse(Body) is JsonObject json ? json : [];
        }
        catch (JsonException)
        {
            // An error page from a proxy need not be JSON.
            return [];
        }
    }
}
