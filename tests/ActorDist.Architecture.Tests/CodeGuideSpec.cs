using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>Each excerpt in the code guide comes from the source file that was linked last. A line <c>// ...</c> omits any lines.</summary>
public sealed partial class CodeGuideSpec
{
    private static readonly string Docs = Path.GetFullPath("../../../../docs", AppContext.BaseDirectory);
    private static readonly string Guide = File.ReadAllText(Path.Combine(Docs, "learn/code-in-30-minutes.md")).ReplaceLineEndings("\n");

    [GeneratedRegex(@"(?<=\]\(\.\./)\.\./(?:src|examples)/[^)]+", RegexOptions.None, 10_000)]
    private static partial Regex SourceLink { get; }

    [GeneratedRegex(@"(?<=^```csharp\n).+?(?=^```)", RegexOptions.Multiline | RegexOptions.Singleline, 10_000)]
    private static partial Regex Excerpt { get; }

    [Fact]
    public void Every_excerpt_is_in_its_file()
    {
        Assert.Matches(Excerpt, Guide);
        Assert.All(Excerpt.Matches(Guide), excerpt =>
        {
            var file = SourceLink.Matches(Guide).Last(link => link.Index < excerpt.Index).Value;
            var (source, position) = (Unindented(File.ReadAllText(Path.Combine(Docs, file))), 0);
            foreach (var part in excerpt.Value.Split("// ...").Select(Unindented))
            {
                position = source.IndexOf(part, position, StringComparison.Ordinal);
                Assert.True(position >= 0, $"Update docs/learn/code-in-30-minutes.md. {file} no longer contains:\n{part}");
            }
        });
    }

    [Fact]
    public void The_simulation_guide_shows_a_test_that_runs()
    {
        var guide = File.ReadAllText(Path.Combine(Docs, "test/simulate-an-application.md")).ReplaceLineEndings("\n");
        var test = Excerpt.Matches(guide).Single(excerpt => excerpt.Value.StartsWith("[SimulatedFact", StringComparison.Ordinal));
        var source = File.ReadAllText(Path.Combine(Docs, "../examples/shop/tests/SimulatedGuestBookTests.cs"));
        Assert.Contains(Unindented(test.Value), Unindented(source), StringComparison.Ordinal);
    }

    private static string Unindented(string code) => string.Join('\n', code.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
}
