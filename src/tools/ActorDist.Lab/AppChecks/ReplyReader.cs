using System.Globalization;
using System.Text.RegularExpressions;
using ActorDist.Harness.Applications;
using ActorDist.Lab.AppChecks.Models;

namespace ActorDist.Lab.AppChecks;

/// <summary>Finds the writes in the text of a reply, whether it is JSON, HTML or anything else.</summary>
internal sealed partial class ReplyReader(CheckDefinition definition, CheckHistory history)
{
    private static readonly TimeSpan MatchTimeout = TimeSpan.FromSeconds(10);

    /// <summary>What a counter shows before the run's first write.</summary>
    public long Baseline { get; set; }

    /// <summary>Each value as often as it was stored. For a counter, the total above the baseline.</summary>
    /// <param name="key">The key that was read.</param>
    /// <param name="reply">The body, or null if the application did not find the key.</param>
    /// <exception cref="FormatException">The reply cannot be understood.</exception>
    public IReadOnlyList<long> ValuesIn(CheckedKey key, string? reply)
    {
        var text = definition.Plan.Field is { } field ? string.Join('\n', JsonField.Select(reply ?? "", field)) : reply ?? "";
        if (definition.Model is CounterCheck)
            return [string.IsNullOrWhiteSpace(text) ? 0 : TotalIn(text, key) - Baseline];
        if (reply is null)
            return [];

        var perCopy = definition.Plan.Occurrences ?? 1;
        var counts = CountsIn(text, key).ToList();
        if (counts.Exists(count => count.Value % perCopy != 0))
            throw new FormatException($"The reply does not show every value {perCopy} times. Use --field instead of --occurrences.");
        return [.. counts.SelectMany(count => Enumerable.Repeat(count.Key, count.Value / perCopy))];
    }

    /// <exception cref="FormatException">The reply is not JSON.</exception>
    public string? ContextIn(string? reply) =>
        definition.Plan.Context is { } field ? JsonField.Select(reply ?? "", field).FirstOrDefault() : null;

    private static long TotalIn(string text, CheckedKey key)
    {
        var numbers = Number().Matches(Guid().Replace(text, " "))
            .Where(match => !string.Equals(match.Value, key.Placeholders["key"], StringComparison.Ordinal))
            .ToList();
        if (numbers is not [var only])
            throw new FormatException($"The reply has {numbers.Count} numbers. Name the JSON field of the total with --field.");

        var isNumber = decimal.TryParse(only.Value, NumberStyles.Float, CultureInfo.InvariantCulture, out var total);
        if (!isNumber || !decimal.IsInteger(total) || Math.Abs(total) > long.MaxValue / 2)
            throw new FormatException("The total in the reply is not a whole number.");
        return (long)total;
    }

    /// <summary>A further digit makes it the text of another write: v1 is not in v10.</summary>
    private static int CountOf(string template, CheckedWrite write, string text)
    {
        var mark = Placeholders.Fill(template, write.Placeholders);
        var end = template.EndsWith('}') && char.IsAsciiDigit(mark[^1]) ? "(?![0-9])" : "";
        return Regex.Count(text, Regex.Escape(mark) + end, template is "{id}" ? RegexOptions.IgnoreCase : RegexOptions.None, MatchTimeout);
    }

    [GeneratedRegex("(?<![0-9])[0-9]{10}(?![0-9])", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex TenDigits();

    [GeneratedRegex(@"(?<![\w.])-?[0-9]+(?:\.[0-9]+)?(?!\w)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Number();

    [GeneratedRegex("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}", RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Guid();

    private IEnumerable<KeyValuePair<long, int>> CountsIn(string text, CheckedKey key)
    {
        if (definition.Plan.Expect is null && definition.HasValue && !definition.HasKeyPerWrite)
        {
            var numbers = TenDigits().Matches(text).Select(match => long.Parse(match.Value, CultureInfo.InvariantCulture));
            return numbers.Where(history.IsValue).CountBy(value => value);
        }

        var template = definition.Plan.Expect ?? (definition.HasValue ? "{value}" : "{id}");
        return key.Writes.Select(write => KeyValuePair.Create(write.Value, CountOf(template, write, text)));
    }
}
