using System.CommandLine;
using System.CommandLine.Parsing;
using Fastenshtein;

namespace ActorDist.Course.Maelstrom;

/// <summary>Finds a mistyped option, which the parser would otherwise pass to the program under test.</summary>
internal static class StrayOptions
{
    private const int MaxTypos = 3;

    /// <summary>The error for the first of <paramref name="arguments"/> that nearly matches one of our options and precedes <c>--</c>, or null.</summary>
    public static string? Find(ParseResult parsed, Argument arguments)
    {
        var afterDashes = parsed.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Skip(1).Count();

        // Also match a leading en dash or em dash, which text copied from a web page may have instead of two hyphens.
        var errors =
            from token in parsed.GetResult(arguments)?.Tokens.SkipLast(afterDashes) ?? []
            where token.Value is ['-' or '\u2013' or '\u2014', not (>= '0' and <= '9'), ..]
            let name = token.Value.Split('=')[0]
            let nearest = parsed.CommandResult.Command.Options.Select(option => option.Name)
                .MinBy(known => Levenshtein.Distance(name, known))!
            where Levenshtein.Distance(name, nearest) <= Math.Min(MaxTypos, (name.Length - 1) / 3)
            select $"Unknown option '{name}'. Did you mean '{nearest}'? Put the node's own options after '--'.";
        return errors.FirstOrDefault();
    }

    /// <summary>Names the other options before <c>--</c>, in case they were meant for the lab. Null if there are none.</summary>
    public static string? Note(ParseResult parsed, Argument arguments) =>
        parsed.Tokens.All(token => token.Type != TokenType.DoubleDash)
        && parsed.GetResult(arguments)?.Tokens.Select(token => token.Value).Where(word => word.StartsWith('-')).ToArray() is [_, ..] passed
            ? $"note: passing {string.Join(' ', passed)} to the node's program"
            : null;
}
