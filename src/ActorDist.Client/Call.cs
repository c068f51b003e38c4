using System.Text;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>One request of the program, which may take several attempts.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Route">The path and query, relative to a node's address.</param>
internal sealed record Call(HttpMethod Method, string Route)
{
    public ReadOnlyMemory<byte>? Body { get; init; }

    /// <summary>By default, a write gets an idempotency key, so that it takes effect at most once.</summary>
    public Repetition Repetition { get; init; } = Method == HttpMethod.Get ? Repetition.Asks : Repetition.Named;

    public Lane Lane { get; init; }

    /// <summary>Whether the call uses only the receiving node's copy of a CRDT. The client does not leave a node for its sake.</summary>
    public bool IsLocal { get; init; }

    /// <summary>
    /// Whether a second attempt may start while the first is outstanding. The first can then take effect after the call has returned.
    /// </summary>
    public bool MayOverlap { get; init; } = true;

    /// <summary>Whether this long poll waits for a lock. Other clients queue behind it, so its node is probed throughout.</summary>
    public bool AwaitsGrant { get; init; }

    /// <summary>Whether a failure ends the lock session of this call, which undoes it. The program can then simply start again.</summary>
    public bool EndsWithSession { get; init; }

    public IReadOnlyList<(string Name, string Value)> Headers { get; private init; } = [];

    /// <summary>The ID of a scaling request, which determines its shard. Null for other calls.</summary>
    public string? RequestId { get; init; }

    public bool IsWrite => Repetition != Repetition.Asks;

    public static Call Get(string route) => new(HttpMethod.Get, route);

    public static Call Put(string route, ReadOnlyMemory<byte> body) => new(HttpMethod.Put, route) { Body = body };

    public static Call Post(string route, JsonObject body) => new Call(HttpMethod.Post, route).WithJson(body);

    public static Call Delete(string route) => new(HttpMethod.Delete, route);

    /// <summary>Sets the body, unless there is none.</summary>
    public Call WithJson(JsonObject? body)
    {
        if (body is null)
            return this;

        return this with { Body = Encoding.UTF8.GetBytes(body.ToJsonString()) };
    }

    /// <summary>The request of one attempt, without credentials.</summary>
    public HttpRequestMessage ToRequest(Uri node)
    {
        var request = new HttpRequestMessage(Method, new Uri(node, Route));
        foreach (var header in Headers)
            request.Headers.TryAddWithoutValidation(header.Name, header.Value);

        if (Body is { } body)
            request.Content = new ReadOnlyMemoryContent(body);

        return request;
    }

    public bool HasHeader(string name) => Headers.Any(header => string.Equals(header.Name, name, StringComparison.Ordinal));

    public bool IsSameRequestAs(Call other) =>
        Method == other.Method
        && string.Equals(Route, other.Route, StringComparison.Ordinal)
        && Headers.SequenceEqual(other.Headers)
        && Body.GetValueOrDefault().Span.SequenceEqual(other.Body.GetValueOrDefault().Span);

    /// <summary>Adds a header, unless it has no value.</summary>
    public Call WithHeader(string name, string? value)
    {
        if (string.IsNullOrEmpty(value))
            return this;

        return this with { Headers = [.. Headers, (name, value)] };
    }
}
