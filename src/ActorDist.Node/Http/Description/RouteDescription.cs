namespace ActorDist.Node.Http.Description;

/// <summary>Route metadata from which the OpenAPI documents are generated.</summary>
/// <param name="Capability">The API that the route belongs to. Each has its own document.</param>
/// <param name="Summary">A one-sentence description.</param>
/// <param name="Inputs">The query parameters and headers.</param>
internal sealed record RouteDescription(string Capability, string Summary, params IReadOnlyList<RouteInput> Inputs)
{
    /// <summary>Marks a request or response body as raw bytes.</summary>
    public static readonly Type Bytes = typeof(byte[]);

    /// <summary>The request body's JSON type, <see cref="Bytes"/>, or null for no body.</summary>
    public Type? Body { get; init; }

    /// <summary>The response body's JSON type, <see cref="Bytes"/>, or null for no body.</summary>
    public Type? Answer { get; init; }

    /// <summary>Whether the response is a stream of server-sent events, which is also available over WebSocket.</summary>
    public bool IsStream { get; init; }

    /// <summary>The status code on success.</summary>
    public int Status { get; init; } = StatusCodes.Status200OK;

    /// <summary>The error status codes other than 400 and 503.</summary>
    public IReadOnlyList<int> Refusals { get; init; } = [];

    /// <summary>Further answers that are not plain errors. A status may have both a JSON body and <see cref="Bytes"/>.</summary>
    internal IReadOnlyList<(int Status, Type? Body)> OtherAnswers { get; init; } = [];
}
