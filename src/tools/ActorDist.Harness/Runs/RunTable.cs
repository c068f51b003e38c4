namespace ActorDist.Harness.Runs;

/// <summary>A table of measurements.</summary>
/// <param name="Title">The title.</param>
/// <param name="Columns">The headings, with units.</param>
/// <param name="Rows">The rows, with one cell per column.</param>
internal sealed record RunTable(string Title, IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<string>> Rows)
{
    /// <summary>Whether the report also draws each further column against the first. All cells must then be whole numbers.</summary>
    public bool IsPlotted { get; init; }
}
