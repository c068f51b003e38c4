namespace ActorDist.Harness.Processes;

/// <summary>Formats lists of names for messages.</summary>
internal static class Names
{
    /// <summary>Names with commas between them, or "none".</summary>
    public static string Of(IEnumerable<string> names) => string.Join(", ", names) is { Length: > 0 } list ? list : "none";
}
