using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorDist.SystemTests.Documentation;

/// <summary>A command on a documentation page. docs/README.md explains the notation.</summary>
/// <param name="Command">The command without its comment.</param>
/// <param name="Comment">The text after <c> # </c>.</param>
/// <param name="Shown">The output that the page shows, or null in an <c>sh</c> block, which shows none.</param>
internal sealed partial record Example(string Command, string Comment, IReadOnlyList<string>? Shown)
{
    private const string Omitted = "...";

    /// <summary>The command reads state that is still spreading, so the reader may have to repeat it.</summary>
    public bool IsEventual => Comment.Contains("may take a moment", StringComparison.Ordinal);

    private int ExitCode => ExitCodeNote().Match(Comment) is { Success: true } note ? int.Parse(note.Value, CultureInfo.InvariantCulture) : 0;

    /// <summary>Reads the commands of the <c>sh</c> and <c>console</c> blocks.</summary>
    public static IEnumerable<Example> Parse(string page)
    {
        foreach (Match block in Block().Matches(page))
        {
            var showsOutput = block.Groups["language"].Value is "console";
            var body = block.Groups["body"].Value;
            if (showsOutput && !body.StartsWith("$ ", StringComparison.Ordinal))
                throw new FormatException($"A console block must start with '$ ': {body}");
            foreach (var entry in showsOutput ? body[2..].Split("\n$ ") : Lines(body))
            {
                var lines = Lines(entry);
                var parts = lines[0].Split(" # ", 2, StringSplitOptions.TrimEntries);
                yield return new Example(parts[0], parts.ElementAtOrDefault(1) ?? "", showsOutput ? lines[1..] : null);
            }
        }
    }

    public bool Accepts(int exitCode, string output)
    {
        if (exitCode != ExitCode || Shown is null)
            return exitCode == ExitCode;
        var lines = Lines(output);
        return Comment.Contains("order varies", StringComparison.Ordinal)
            ? lines.Length == Shown.Count && Shown.All(shown => lines.Any(line => Matches([shown], [line])))
            : Matches(Shown, lines);
    }

    private bool Matches(IEnumerable<string> shown, string[] lines)
    {
        var pattern = string.Concat(shown.Select(line => line is Omitted
            ? "(?:.*\n)*"
            : string.Join(".*", Normalize(line).Split(Omitted).Select(Regex.Escape)) + "\n"));
        var actual = string.Concat(lines.Select(line => Normalize(line) + "\n"));
        return Regex.IsMatch(actual, $@"\A{pattern}\z", RegexOptions.None, TimeSpan.FromMinutes(1));
    }

    private static string[] Lines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private string Normalize(string line)
    {
        var words = string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return Comment.Contains("numbers vary", StringComparison.Ordinal) ? Number().Replace(words, "0") : words;
    }

    [GeneratedRegex(@"^```(?<language>sh|console)\n(?<body>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline, 60_000)]
    private static partial Regex Block();

    [GeneratedRegex(@"(?<=exit code )\d+", RegexOptions.None, 60_000)]
    private static partial Regex ExitCodeNote();

    [GeneratedRegex(@"\d+(?:[.,]\d+)*", RegexOptions.None, 60_000)]
    private static partial Regex Number();
}
