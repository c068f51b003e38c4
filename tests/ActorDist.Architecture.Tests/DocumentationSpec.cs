using System.Text.RegularExpressions;
using ActorDist.Tools;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>
/// Checks the README and the manual: their links, the files that they name, and the commands that take too long to run in a test.
/// </summary>
public sealed partial class DocumentationSpec
{
    /// <summary>The timeout of each regular expression, in milliseconds.</summary>
    private const int Bound = 1000;

    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));

    /// <summary>Every page, by its path.</summary>
    public static TheoryData<string> Pages =>
    [
        "README.md", "CHANGELOG.md", "CONTRIBUTING.md",
        .. Directory.GetFiles(Path.Combine(Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Select(page => Path.GetRelativePath(Root, page)).Order(StringComparer.Ordinal),
    ];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_link_has_an_existing_target(string page)
    {
        var broken = Link().Matches(Text(page)).Select(link => link.Groups["target"].Value).Where(target => !Leads(page, target));
        Assert.Empty(broken);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_file_that_a_page_names_exists(string page)
    {
        var missing = FilePath().Matches(Text(page)).Select(path => path.Value)
            .Where(path => !File.Exists(Path.Combine(Root, path)) && !Directory.Exists(Path.Combine(Root, path)));
        Assert.Empty(missing);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_documented_lab_command_parses(string page)
    {
        var lab = AllCommands.Create();
        var wrong = Command().Matches(Text(page)).Select(command => command.Value)
            // Skip commands with placeholders such as NAME or FILE. The placeholder N is replaced with a number.
            .Where(command => !Placeholder().IsMatch(command))
            .Select(command => (command, lab.Parse(Arguments(command)).Errors))
            .Where(parsed => parsed.Errors.Count > 0)
            .Select(parsed => $"{parsed.command}: {parsed.Errors[0].Message}");
        Assert.Empty(wrong);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_row_of_a_table_has_the_columns_of_its_header(string page)
    {
        var tables = Table().Matches(Text(page)).Select(table => table.Value.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        var ragged = tables.SelectMany(rows => rows.Where(row => CellBorder().Count(row) != CellBorder().Count(rows[0])));
        Assert.Empty(ragged);
    }

    [Fact]
    public void The_readme_links_to_the_index()
    {
        var readme = Text("README.md");
        Assert.Contains("](docs/README.md)", readme, StringComparison.Ordinal);
        Assert.Contains("](CHANGELOG.md)", readme, StringComparison.Ordinal);
        Assert.Contains("](CONTRIBUTING.md)", readme, StringComparison.Ordinal);
    }

    [Fact]
    public void The_index_links_to_every_page_of_each_section()
    {
        var docs = Path.Combine(Root, "docs");
        var index = Text("docs/README.md");
        var pages = Directory.GetDirectories(docs).SelectMany(section => Directory.GetFiles(section, "*.md"))
            .Select(page => Path.GetRelativePath(docs, page).Replace('\\', '/'));

        Assert.Equal("README.md", Path.GetFileName(Assert.Single(Directory.GetFiles(docs, "*.md"))));
        Assert.All(pages, page => Assert.Contains($"]({page})", index, StringComparison.Ordinal));
    }

    [Fact]
    public void Package_readmes_show_the_runnable_programs_of_the_examples_folder()
    {
        // scripts/try-packages.sh runs the programs in examples/parts against the packages.
        var examples = Directory.GetFiles(Path.Combine(Root, "examples/parts"), "*.cs").Select(File.ReadAllText).Order(StringComparer.Ordinal);
        var shown = Directory.GetFiles(Path.Combine(Root, "src"), "README.md", SearchOption.AllDirectories)
            .SelectMany(readme => Program().Matches(File.ReadAllText(readme)).Select(program =>
                $"// Package: {Path.GetFileName(Path.GetDirectoryName(readme))}\n{program.Groups["text"].Value}"))
            .Order(StringComparer.Ordinal);
        Assert.Equal(examples, shown);
    }

    private static string Text(string page) => File.ReadAllText(Path.Combine(Root, page));

    private static bool Leads(string page, string target)
    {
        if (target.StartsWith("http", StringComparison.Ordinal))
            return true;
        var parts = target.Split('#');
        var file = parts[0].Length > 0 ? Path.Combine(Root, Path.GetDirectoryName(page)!, parts[0]) : Path.Combine(Root, page);
        return (File.Exists(file) || Directory.Exists(file))
            && (parts.Length == 1 || Heading().Matches(File.ReadAllText(file)).Any(heading =>
                string.Equals(Anchor(heading.Groups["words"].Value), parts[1], StringComparison.Ordinal)));
    }

    /// <summary>The anchor that GitHub generates for a heading.</summary>
    private static string Anchor(string heading) =>
        NotInAnchor().Replace(heading.ToLowerInvariant(), "").Replace(' ', '-');

    /// <summary>The arguments that a script's command line passes to the lab.</summary>
    private static string Arguments(string command)
    {
        var words = command.Replace("[", "", StringComparison.Ordinal).Replace("]", "", StringComparison.Ordinal).Split(' ', 2);
        var rest = NumberPlaceholder().Replace(words.ElementAtOrDefault(1) ?? "", "1");
        // Readers type these commands into a shell, in the root of the checkout.
        rest = string.Join(' ', rest.Replace('\'', '"').Split(' ').Select(word => File.Exists(Path.Combine(Root, word)) ? $"\"{Path.Combine(Root, word)}\"" : word));
        return Path.GetFileNameWithoutExtension(words[0]) switch
        {
            "lab" => rest,
            "demo" when rest.StartsWith("--stage", StringComparison.Ordinal) => $"stage{rest["--stage".Length..]}",
            "bench" when rest.StartsWith("crdt ", StringComparison.Ordinal) => $"bench-crdt-{rest["crdt ".Length..]}",
            "bench" when rest.StartsWith("compare ", StringComparison.Ordinal) => $"bench-registers --beside {rest["compare ".Length..]}",
            "bench" => $"bench-{rest}",
            var verb => $"{verb} {rest}",
        };
    }

    [GeneratedRegex(@"\]\((?<target>[^)\s]+)\)", RegexOptions.None, Bound)]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<![\w/.])(?:\./)?(?:src|tests|docs|scripts|hocon|\.ci)/[\w./-]*\w", RegexOptions.None, Bound)]
    private static partial Regex FilePath();

    // Excludes the benchmarks that bypass the lab's parser: those under BenchmarkDotNet, in a browser, or against npm libraries.
    [GeneratedRegex(@"scripts/(?:lab|cluster|demo|bench)\.sh (?!requests|clocks|faults|page|backup|crdt`)[^`#\n]+", RegexOptions.None, Bound)]
    private static partial Regex Command();

    [GeneratedRegex(@"\b[A-Z]{2,}\b", RegexOptions.None, Bound)]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"\bN\b", RegexOptions.None, Bound)]
    private static partial Regex NumberPlaceholder();

    [GeneratedRegex(@"^#+ (?<words>.+)$", RegexOptions.Multiline, Bound)]
    private static partial Regex Heading();

    [GeneratedRegex(@"^```csharp\n(?<text>using .+?)^```", RegexOptions.Multiline | RegexOptions.Singleline, Bound)]
    private static partial Regex Program();

    [GeneratedRegex(@"^ *\|.*\n *\|[-:| ]+\n(?: *\|.*\n)*", RegexOptions.Multiline, Bound)]
    private static partial Regex Table();

    [GeneratedRegex(@"(?<!\\)\|", RegexOptions.None, Bound)]
    private static partial Regex CellBorder();

    [GeneratedRegex(@"[^\w\- ]", RegexOptions.None, Bound)]
    private static partial Regex NotInAnchor();
}
