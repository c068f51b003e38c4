namespace ActorDist.Bench.Tables;

/// <summary>Copies the README's figures from the tables of the benchmarks page.</summary>
internal static class Headlines
{
    /// <summary>Replaces the figures in each row of the README that has one of these titles.</summary>
    public static string Update(string readme, string page)
    {
        var rows = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["Scaling requests per second, on 10 contended groups"] = ScalingRates(page, "10 groups"),
            ["The same on 1,000 groups"] = ScalingRates(page, "1,000 groups"),
            ["Register puts per second, ours with acknowledged idempotency keys"] = $"{Rates(page, "Put, 64 clients")} | -",
            ["Longest wait of each system's client if one node is paused"] = Waits(page, "Pause"),
            ["The same if each node is isolated in turn"] = Waits(page, "One isolation after another"),
        };
        foreach (var (title, figures) in rows)
            readme = readme.Replace(RowOf(readme, title), $"| {title} | {figures} |", StringComparison.Ordinal);
        return readme;
    }

    private static string ScalingRates(string page, string groups) =>
        $"{Rates(page, $"{groups}, `ActorDist.Client`")} | {FiguresOf(page, $"{groups}, PostgreSQL design")[0]}";

    private static string Rates(string page, string title)
    {
        var figures = FiguresOf(page, title);
        return $"{figures[0]} | {figures[1]}";
    }

    private static string Waits(string page, string fault)
    {
        var figures = FiguresOf(page, fault);
        return $"{figures[0]} s | {figures[2]} s ({figures[3]} s with resending) | -";
    }

    /// <summary>The first word of each cell after the title.</summary>
    private static string[] FiguresOf(string page, string title) =>
        [.. RowOf(page, title).Split(" | ").Skip(1).Select(cell => cell.Split(' ')[0])];

    private static string RowOf(string text, string title) =>
        text.Split('\r', '\n').FirstOrDefault(line => line.StartsWith($"| {title} |", StringComparison.Ordinal))
        ?? throw new FormatException($"The README's figures need a table row titled '{title}'.");
}
