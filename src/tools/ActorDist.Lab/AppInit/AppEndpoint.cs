namespace ActorDist.Lab.AppInit;

/// <summary>One HTTP route of an application.</summary>
/// <param name="Method">In capitals.</param>
/// <param name="Path">With its parameters as <c>{name}</c>, and without constraints.</param>
/// <param name="Inputs">The parameters of the path and the query, and the fields of the JSON body, as far as they are known.</param>
internal sealed record AppEndpoint(string Method, string Path, IReadOnlyList<EndpointInput> Inputs)
{
    public string[] Segments => Path.Split('/', StringSplitOptions.RemoveEmptyEntries);

    public override string ToString() => $"{Method} {Path}";
}

/// <summary>A value that a call must pass.</summary>
internal sealed record EndpointInput(string Name, InputPlace Place, InputKind Kind);

internal enum InputPlace
{
    Path,
    Query,
    Body,
}

internal enum InputKind
{
    Text,
    Number,
    Guid,
    Boolean,
}
