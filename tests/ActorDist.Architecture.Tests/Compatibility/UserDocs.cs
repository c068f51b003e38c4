using System.Text.RegularExpressions;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>The names that the guides, the package READMEs and the example programs show to users.</summary>
internal sealed partial class UserDocs(IEnumerable<string> pages, IEnumerable<string> programs)
{
    /// <summary>The timeout of each regular expression, in milliseconds.</summary>
    private const int Bound = 10_000;

    /// <summary>This page shows our own source, not how to use it.</summary>
    private const string SourceTour = "code-in-30-minutes.md";

    private static readonly string Root = Path.GetFullPath("../../../..", AppContext.BaseDirectory);
    private static readonly string[] GuideFolders = ["docs/learn", "docs/use", "docs/operate", "docs/test", "docs/reference", "src"];
    private static readonly string[] ProgramFolders = ["examples", "src/ActorDist.Templates"];

    private readonly HashSet<string> _inPages = pages.SelectMany(CodeIn).SelectMany(Identifiers).ToHashSet(StringComparer.Ordinal);
    private readonly HashSet<string> _inPrograms = programs.SelectMany(ImportedNames).ToHashSet(StringComparer.Ordinal);

    [GeneratedRegex(
        @"^ *```(?<language>\w*)\n(?<code>.*?)^ *```|`(?<span>[^`\n]+)`", RegexOptions.Multiline | RegexOptions.Singleline, Bound)]
    private static partial Regex Code { get; }

    [GeneratedRegex(@"^(?:global )?using (?<name>[\w.]+);", RegexOptions.Multiline, Bound)]
    private static partial Regex Import { get; }

    [GeneratedRegex(@"(?<!:)//.*", RegexOptions.None, Bound)]
    private static partial Regex Comment { get; }

    [GeneratedRegex(@"[A-Za-z_]\w*", RegexOptions.None, Bound)]
    private static partial Regex Identifier { get; }

    /// <summary>The generated reference shows commands and settings, but no types.</summary>
    public static UserDocs OfCheckout()
    {
        var guides = Files(GuideFolders, "*.md").Append(Path.Combine(Root, "README.md"))
            .Where(page => Path.GetFileName(page) is not SourceTour)
            .Select(File.ReadAllText)
            .Where(text => !text.StartsWith("<!-- Generated", StringComparison.Ordinal));
        return new UserDocs(guides, Files(ProgramFolders, "*.cs").Select(File.ReadAllText));
    }

    /// <summary>A page may leave out its imports, so any type of that name counts. A program must import the namespace.</summary>
    public bool Show(string space, string name) => _inPages.Contains(name) || _inPrograms.Contains($"{space}.{name}");

    private static IEnumerable<string> Files(string[] folders, string pattern) =>
        folders.SelectMany(folder => Directory.GetFiles(Path.Combine(Root, folder), pattern, SearchOption.AllDirectories));

    private static IEnumerable<string> CodeIn(string page)
    {
        foreach (var groups in Code.Matches(page).Select(match => match.Groups))
        {
            var span = groups["span"].Value;
            var isPath = span.Contains('/', StringComparison.Ordinal) || span.EndsWith(".cs", StringComparison.Ordinal);
            if (groups["language"].Value is "csharp" or "hocon")
                yield return groups["code"].Value;
            else if (!isPath)
                yield return span;
        }
    }

    private static IEnumerable<string> ImportedNames(string program)
    {
        var names = Identifiers(Comment.Replace(program, "")).ToList();
        return Import.Matches(program).SelectMany(import => names.Select(name => $"{import.Groups["name"].Value}.{name}"));
    }

    private static IEnumerable<string> Identifiers(string code) => Identifier.Matches(code).Select(match => match.Value);
}
