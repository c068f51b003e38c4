using System.Text.Json.Nodes;

namespace ActorDist.Bench.Tables;

/// <summary>One table of the benchmarks page.</summary>
/// <param name="Name">Marks its place in the page.</param>
/// <param name="Arguments">The script that measures it, and its arguments.</param>
/// <param name="Columns">The headings.</param>
/// <param name="Rows">Reads the cells from that command's JSON output.</param>
internal sealed record BenchmarkTable(string Name, string[] Arguments, string[] Columns, Func<JsonNode, IEnumerable<string[]>> Rows)
{
    private const string End = "<!-- end of figures -->";

    public bool NeedsEtcd { get; init; }

    public bool NeedsPostgres { get; init; }

    /// <summary>If set, the command is an experiment that runs this often, and <see cref="Rows"/> gets an array of all results.</summary>
    public int? ExperimentRuns { get; init; }

    public string Marker => $"<!-- figures: {Name} -->";

    public string Command => $"scripts/{string.Join(' ', Arguments.Select(word => word.Contains(' ', StringComparison.Ordinal) ? $"'{word}'" : word))}";

    public string Render(JsonNode result, string conditions)
    {
        string[][] lines = [Columns, Array.ConvertAll(Columns, _ => "---"), .. Rows(result)];
        return $"{string.Concat(lines.Select(cells => $"| {string.Join(" | ", cells)} |\n"))}\n`{Command}`; {conditions}.\n";
    }

    /// <summary>Replaces the text between this table's markers. Returns null if one is missing.</summary>
    public string? InsertInto(string page, string text)
    {
        if (page.Split(Marker) is not [var before, var rest])
            return null;
        var after = rest[Math.Max(0, rest.IndexOf("<!--", StringComparison.Ordinal))..];
        return after.StartsWith(End, StringComparison.Ordinal) ? $"{before}{Marker}\n\n{text}\n{after}" : null;
    }
}
