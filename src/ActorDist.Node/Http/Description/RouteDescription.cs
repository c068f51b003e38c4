namespace ActorDist.Node.Http.Description;

/// <summary>
/// What a route is for, takes and answers. It is declared where the route is mapped; the OpenAPI documents are made of it, so nothing is
/// written twice.
/// </summary>
/// <param name="Capability">What the route belongs to; each has a document of its own.</param>
/// <param name="Summary">What it does, in a sentence.</param>
/// <param name="Inputs">What it takes beside its path and body.</param>
public sealed record RouteDescription(string Capability, string Summary, params IReadOnlyList<RouteInput> Inputs)
{
    /// <summary>Any bytes, as a body or an answer.</summary>
    public static readonly Type Bytes = typeof(byte[]);

    /// <summary>The body: a shape of JSON, or <see cref="Bytes"/>; null for none.</summary>
    public Type? Body { get; init; }

    /// <summary>The answer: a shape of JSON, or <see cref="Bytes"/>; null for none.</summary>
    public Type? Answer { get; init; }

    /// <summary>Whether the answer is a stream of server-sent events of that shape, which a WebSocket gets too.</summary>
    public bool IsStream { get; init; }

    /// <summary>The status of success.</summary>
    public int Status { get; init; } = StatusCodes.Status200OK;

    /// <summary>Refusals beside 400 and 503.</summary>
    public IReadOnlyList<int> Refusals { get; init; } = [];

    /// <summary>Further answers that are not plain errors. A status may have both a JSON body and <see cref="Bytes"/>.</summary>
    internal IReadOnlyList<(int Status, Type? Body)> OtherAnswers { get; init; } = [];
}
