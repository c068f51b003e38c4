using System.Text.RegularExpressions;

namespace ActorDist.Architecture.Tests;

/// <summary>A C# file of a project in src.</summary>
/// <param name="PathParts">Its folders below the project, and its name.</param>
/// <param name="Namespace">Its namespace, or empty if it has none.</param>
/// <param name="Types">The full names of its top-level types.</param>
/// <param name="InternalTypes">Those of them that are internal.</param>
internal sealed partial record SourceFile(string[] PathParts, string Namespace, string[] Types, string[] InternalTypes)
{
    public static string Root { get; } = Path.GetFullPath("../../../../src", AppContext.BaseDirectory);

    [GeneratedRegex(@"^namespace (?<name>[\w.]+);", RegexOptions.Multiline, 10_000)]
    private static partial Regex NamespaceLine { get; }

    [GeneratedRegex(
        @"^(?:public|internal) [a-z ]*(?:class|record|struct|interface|enum|delegate \S+) (?<name>\w+)", RegexOptions.Multiline, 10_000)]
    private static partial Regex Declaration { get; }

    /// <summary>The folder of each project in src and src/tools, by the project's name.</summary>
    public static IReadOnlyDictionary<string, string> Projects { get; } = new[] { Root, Path.Combine(Root, "tools") }
        .SelectMany(parent => Directory.GetDirectories(parent, "ActorDist.*"))
        .ToDictionary(folder => Path.GetFileName(folder), StringComparer.Ordinal);

    public static IEnumerable<SourceFile> In(string project)
    {
        var folder = Projects[project];
        foreach (var path in Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
        {
            var text = File.ReadAllText(path);
            var name = NamespaceLine.Match(text).Groups["name"].Value;
            var types = Declaration.Matches(text);
            var internalTypes = types.Where(type => type.Value.StartsWith("internal", StringComparison.Ordinal));
            yield return new SourceFile(
                Path.GetRelativePath(folder, path).Split(Path.DirectorySeparatorChar),
                name,
                [.. types.Select(type => $"{name}.{type.Groups["name"]}")],
                [.. internalTypes.Select(type => $"{name}.{type.Groups["name"]}")]);
        }
    }
}
