namespace ActorDist.Harness.Links;

/// <summary>A change to the links of an application's cluster, in the format of a node's <c>POST /v1/faults</c>.</summary>
/// <param name="Shape">partition, cut, slow or mend.</param>
internal sealed record LinkChange(string Shape)
{
    public IReadOnlyList<string>? A { get; init; }

    public IReadOnlyList<string>? B { get; init; }

    public string? From { get; init; }

    public string? To { get; init; }

    public bool OneWay { get; init; }

    public string? Delay { get; init; }
}
