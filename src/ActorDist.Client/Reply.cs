using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>What came back of a request that was sent once, and what is known of it by that: the one rule of all clients, and of every history that is judged.</summary>
internal sealed record Reply
{
    private JsonObject? _json;

    private Reply()
    {
    }

    /// <summary>The HTTP status; 0 where there was no answer.</summary>
    public int Status { get; private init; }

    /// <summary>What was answered.</summary>
    public byte[] Body { get; private init; } = [];

    /// <summary>The answer's headers; several of a name with commas between them.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; private init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>What there was in the place of an answer; null where there was one.</summary>
    public Exception? Silence { get; private init; }

    /// <summary>
    /// What is known. Without an answer, a request was certainly not done where no connection was made: nothing was sent then. A node decides with a status below 500,
    /// or 507 where something is full; beyond that only its own word is certain, for an answer may be a proxy's.
    /// </summary>
    public Outcome Outcome => Silence is not null ? IsUnsent(Silence) ? Outcome.NotDone : Outcome.Unknown
        : Status is < 500 or 507 ? IsBeingDecided ? Outcome.Unknown : Outcome.Decided
        : Text("outcome") is "failed" ? Outcome.NotDone
        : Outcome.Unknown;

    /// <summary>Whether it was done.</summary>
    public bool IsDone => Status is >= 200 and < 300;

    /// <summary>The body as an object; empty where it is none.</summary>
    public JsonObject Json => _json ??= Parse();

    /// <summary>What is wrong, in the node's words where it has some.</summary>
    public string Error => Silence?.GetBaseException().Message
        ?? (Json["error"] is JsonObject told ? told["message"] : Json["error"])?.ToString()
        ?? (Json["reasons"] as JsonArray)?.FirstOrDefault()?.ToString()
        ?? $"HTTP {Status}";

    /// <summary>The pause that the Retry-After header asks for, or null. Nodes send seconds, and a proxy may send a date.</summary>
    public TimeSpan? RetryAfter => RetryConditionHeaderValue.TryParse(Headers.GetValueOrDefault("Retry-After"), out var header)
        ? header.Delta ?? header.Date - DateTimeOffset.UtcNow
        : null;

    /// <summary>The body as text.</summary>
    public string BodyText => Encoding.UTF8.GetString(Body);

    /// <summary>The same key is being decided for a request that came before, which may have been this client's.</summary>
    private bool IsBeingDecided => Status == 409 && Json["error"] is JsonObject error && error["type"]?.ToString() is "IdempotencyKeyInProgress";

    /// <summary>Reads an answer to its end.</summary>
    public static async Task<Reply> OfAsync(HttpResponseMessage response, CancellationToken cancellation) => new()
    {
        Status = (int)response.StatusCode,
        Body = await response.Content.ReadAsByteArrayAsync(cancellation),
        Headers = response.Headers.Concat(response.Content.Headers)
            .ToDictionary(header => header.Key, header => string.Join(", ", header.Value), StringComparer.OrdinalIgnoreCase),
    };

    /// <summary>There was no answer.</summary>
    /// <param name="silence">What there was in its place, as <see cref="IsSilence"/> knows it.</param>
    public static Reply Without(Exception silence) => new() { Silence = silence };

    /// <summary>Whether an error says that there was no answer, and no more.</summary>
    /// <param name="error">The error. .NET throws a bare one of the socket where the other side closes a connection in the moment in which it was made.</param>
    /// <param name="cancellation">The caller's, where it is told when it gives up itself.</param>
    public static bool IsSilence(Exception error, CancellationToken cancellation = default) =>
        error is HttpRequestException or IOException or System.Net.Sockets.SocketException || error is OperationCanceledException && !cancellation.IsCancellationRequested;

    /// <summary>A field of the body as text.</summary>
    public string? Text(string field) => Json[field]?.ToString();

    /// <summary>Hands an answer on that is one of those that the caller knows.</summary>
    /// <exception cref="RefusedException">It is another.</exception>
    public Reply Expect(params ReadOnlySpan<int> statuses) => IsDone || statuses.Contains(Status) ? this : throw new RefusedException(Status, Error);

    /// <summary>
    /// Whether nothing was sent. For that a change has a body, if an empty one: on a connection that was used before, what has none is sent again in silence when the
    /// node dies, and the refusal of that second attempt says nothing of the first.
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
            // A proxy on the way answers in its own words.
            return [];
        }
    }
}
