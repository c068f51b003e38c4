using System.CommandLine;
using System.CommandLine.Parsing;

namespace ActorDist.Lab.Maelstrom;

/// <summary>Finds a mistyped option, which the parser would otherwise pass to the program under test.</summary>
internal static class StrayOptions
{
    private const int MaxTypos = 3;

    /// <summary>The error for the first of <paramref name="arguments"/> that looks like an option and precedes <c>--</c>, or null.</summary>
    public static string? Find(ParseResult parsed, Argument arguments)
    {
        var afterDashes = parsed.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Skip(1).Count();

        // Text that is copied from a web page may have an en dash or an em dash instead of two hyphens.
        var stray = parsed.GetResult(arguments)?.Tokens.SkipLast(afterDashes)
            .FirstOrDefault(token => token.Value is ['-' or '\u2013' or '\u2014', not (>= '0' and <= '9'), ..]);
        if (stray is null)
            return null;
        var name = stray.Value.Split('=')[0];
        var nearest = parsed.CommandResult.Command.Options.Select(option => option.Name).MinBy(known => EditDistance(name, known))!;
        var suggestion = EditDistance(name, nearest) <= MaxTypos ? $"Did you mean '{nearest}'?" : "See --help.";
        return $"Unknown option '{name}'. {suggestion} Put the node's own options after '--'.";
    }

    private static int EditDistance(string from, string to)
    {
        int[] row = [.. Enumerable.Range(0, to.Length + 1)];
        foreach (var letter in from)
        {
            var diagonal = row[0]++;
            for (var i = 1; i < row.Length; i++)
                (row[i], diagonal) = (Math.Min(Math.Min(row[i], row[i - 1]) + 1, diagonal + (letter == to[i - 1] ? 0 : 1)), row[i]);
        }

        return row[^1];
    }
}
