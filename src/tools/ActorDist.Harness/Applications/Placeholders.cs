using System.Text.RegularExpressions;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>
/// Replaces words in braces, such as <c>{port}</c>. Doubled braces give the word in single ones. JSON and HOCON's <c>${name}</c> are left
/// alone.
/// </summary>
internal static partial class Placeholders
{
    /// <exception cref="ClusterException">The text has a placeholder without a value.</exception>
    public static string Fill(string text, IReadOnlyDictionary<string, string> values) => Placeholder().Replace(text, match =>
    {
        if (match.Groups["escape"].Success)
            return match.Value[1..^1];
        if (values.TryGetValue(match.Groups["name"].Value, out var value))
            return value;

        // One node's ports stand for those of all the others.
        var listed = values.Keys.Where(name => !name.Contains('.') || name.StartsWith("n1.", StringComparison.Ordinal));
        var known = string.Join(", ", listed.Select(name => $"{{{name}}}"));
        throw new ClusterException(
            $"'{text}' has the unknown placeholder {match.Value}. Use one of: {known}. For the text itself, write {{{match.Value}}}.");
    });

    /// <summary>The names in a text's <c>{port:NAME}</c>, <c>{n1.port:NAME}</c> and <c>{endpoints:NAME}</c> placeholders.</summary>
    public static IEnumerable<string> PortsIn(string text) => Placeholder().Matches(text)
        .Where(match => match.Groups["port"].Success && !match.Groups["escape"].Success)
        .Select(match => match.Groups["port"].Value);

    [GeneratedRegex(
        @"(?<!\$)\{(?<escape>\{)?(?<name>(n\d+\.)?((port|endpoints):(?<port>[A-Za-z][\w-]*)|host:[A-Za-z][\w-]*|[A-Za-z]+))\}(?(escape)\})",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Placeholder();
}
