using System.Text.RegularExpressions;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>Replaces words in braces, such as <c>{port}</c>. JSON and HOCON's <c>${name}</c> are left alone.</summary>
internal static partial class Placeholders
{
    /// <exception cref="ClusterException">The text has a placeholder without a value.</exception>
    public static string Fill(string text, IReadOnlyDictionary<string, string> values) => Placeholder().Replace(text, match =>
    {
        if (values.TryGetValue(match.Groups["name"].Value, out var value))
            return value;

        var known = string.Join(", ", values.Keys.Select(name => $"{{{name}}}"));
        throw new ClusterException($"'{text}' has the unknown placeholder {match.Value}. Use one of: {known}.");
    });

    [GeneratedRegex(@"(?<!\$)\{(?<name>[A-Za-z]+)\}", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Placeholder();
}
