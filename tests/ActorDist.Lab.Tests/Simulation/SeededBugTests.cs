using System.Text.RegularExpressions;
using ActorDist.Corpora;
using ActorDist.NodeVerification.Simulation.WholeNode;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

public sealed partial class SeededBugTests
{
    private static readonly string List = Read("tests/seeded-bugs.txt");
    private static readonly string Pages = $"{Read("docs/use/guarantees.md")}\n{Read("docs/internals/membership-and-failover.md")}";

    /// <summary>Code blocks, headings and the heads of tables.</summary>
    [GeneratedRegex(@"^```[^`]*```|^#.*|^\|.*\n\|---.*", RegexOptions.Multiline, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Layout { get; }

    [GeneratedRegex(@"\n(?=\n|\| |- |\d\. )", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex PassageEnd { get; }

    [Fact]
    public void Each_passage_of_the_documented_guarantees_has_a_seeded_bug_or_is_listed_as_no_promise()
    {
        var passages = PassageEnd.Split(Layout.Replace(Pages, "")).Select(each => each.Trim().Replace('\n', ' '))
            .Where(each => each.Length > 0).ToList();
        string[] quotes = [.. SeededBug.Parse(List).SelectMany(bug => bug.Promises), .. SeededBug.Values(List, "no-promise ")];

        Assert.All(quotes, quote => Assert.Single(passages, passage => passage.Contains(quote, StringComparison.Ordinal)));
        Assert.All(passages, passage => Assert.Contains(quotes, quote => passage.Contains(quote, StringComparison.Ordinal)));
    }

    [Fact]
    public void Each_bug_names_a_check() => Assert.All(SeededBug.Parse(List), bug => Assert.NotEmpty(bug.Checks));

    private static string Read(string file) => File.ReadAllText(Path.Combine(CorpusFolder.RepositoryRoot(), file)).ReplaceLineEndings("\n");
}
