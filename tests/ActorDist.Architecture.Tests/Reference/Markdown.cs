namespace ActorDist.Architecture.Tests.Reference;

internal static class Markdown
{
    /// <summary>A table, or the empty string if there are no rows.</summary>
    public static string Table(string[] header, IEnumerable<string[]> rows) => rows.Select(Row).ToArray() is { Length: > 0 } lines
        ? string.Join('\n', [Row(header), Row([.. header.Select(_ => "---")]), .. lines])
        : "";

    public static string Code(string? text) => string.IsNullOrEmpty(text) ? "" : $"`{text}`";

    private static string Row(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.ReplaceLineEndings(" ").Replace("|", "\\|", StringComparison.Ordinal)))} |";
}
