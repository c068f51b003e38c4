using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.Interactive;

/// <summary>Tab completion from the node's palettes and resource names.</summary>
/// <param name="palettes">The node's palettes.</param>
/// <param name="names">Looks up names by kind and prefix. Null disables name completion.</param>
internal sealed class Completion(IReadOnlyList<PbmFrames.Palette> palettes, Func<string, string, IReadOnlyList<string>>? names = null)
{
    private static readonly string[] OwnWords = ["exit", "help"];
    private static readonly string[] OwnOptions = ["--all", "--help", "--json", "--outcomes", "--timeout", "--watch"];

    /// <summary>Completes the last word of a line.</summary>
    /// <param name="line">The line up to the cursor.</param>
    /// <returns>Where the word being typed begins, and the candidates for it, sorted.</returns>
    public (int Start, IReadOnlyList<string> Candidates) Complete(string line)
    {
        var start = Words.LastStart(line);
        var typed = Words.Unquote(line[start..]);
        var before = Words.SplitOpen(line[..start]);
        if (typed.IndexOf('=', StringComparison.Ordinal) is > 0 and var mark && typed[0] == '-' && !typed.AsSpan(0, mark).Contains(' '))
        {
            // In -k=NAME, complete the part after the equals sign.
            (before, typed, start) = ([.. before, typed[..mark]], typed[(mark + 1)..], line.IndexOf('=', start) + 1);
        }

        var candidates = Candidates([.. before], typed)
            .Where(c => c.StartsWith(typed, StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
        return (start, [.. candidates.Select(Words.Quote)]);
    }

    /// <summary>Returns a hint with the command's remaining switches, or an empty string.</summary>
    public string Hint(string line)
    {
        if (line.Length == 0 || line[^1] != ' ')
            return "";
        string[] words = [.. Words.SplitOpen(line)];
        return Find(words) is not { } command ? ""
            : Pending(command, words) is { } argument ? $"<{argument.Name}>"
            : HelpText.Hint(command, words).TrimStart();
    }

    private IEnumerable<string> Candidates(string[] before, string typed)
    {
        if (before.Length == 0)
            return palettes.Select(p => p.Name).Concat(Palette("overview") is null ? OwnWords : [.. OwnWords, "top"]);
        if (before is ["help"])
            return palettes.Select(p => p.Name);
        var palette = Palette(before[0] is "help" ? before[1] : before[0]);
        var named = before[0] is "help" ? before[2..] : before[1..];
        if (palette is not null && palette.Find(named) is null)
            return palette.Commands.Select(c => c.Name.Split(' ')).Where(words => Begins(words, named)).Select(words => words[named.Length]);
        if (Find(before) is not { } command)
            return [];
        return Pending(command, before) is { } argument
            ? Values(command, argument, before, typed)
            : command.Arguments
                .Where(a => a.Multiple || !a.Switches.Any(s => before.Contains(s, StringComparer.Ordinal)))
                .Select(a => a.Switches[0])
                .Concat(OwnOptions);
    }

    /// <summary>Returns matching resource names if the argument takes one, or else its suggested values.</summary>
    private IReadOnlyList<string> Values(PbmFrames.Command command, PbmFrames.Argument argument, string[] before, string typed)
    {
        if (argument.Names is not { } kind || names is null)
            return argument.Values;
        foreach (var other in command.Arguments)
            kind = kind.Replace($"{{{other.Name}}}", ValueOf(other, before), StringComparison.Ordinal);
        // In a comma-separated list, complete only the last item.
        var list = typed.LastIndexOf(',') + 1;
        var found = names(kind, typed[list..]);
        return found.Count > 0 ? [.. found.Select(name => typed[..list] + name)] : argument.Values;
    }

    private static string ValueOf(PbmFrames.Argument argument, string[] words)
    {
        var at = Array.FindLastIndex(words, word => argument.Switches.Contains(word, StringComparer.Ordinal));
        return at >= 0 && at + 1 < words.Length ? words[at + 1] : "";
    }

    private PbmFrames.Palette? Palette(string name) => palettes.FirstOrDefault(p => string.Equals(p.Name, name, StringComparison.Ordinal));

    private PbmFrames.Command? Find(string[] words) => words.Length < 2 ? null : Palette(words[0])?.Find(words[1..]);

    private static bool Begins(string[] words, string[] typed) =>
        words.Length > typed.Length && words.AsSpan(0, typed.Length).SequenceEqual(typed);

    // The argument whose value comes next. A switch directly after another switch is that one's value.
    private static PbmFrames.Argument? Pending(PbmFrames.Command command, string[] words)
    {
        for (var i = 1 + command.Name.Split(' ').Length; i < words.Length; i++)
        {
            var argument = command.Arguments.FirstOrDefault(a => a.Switches.Contains(words[i], StringComparer.Ordinal));
            if (argument is { Flag: false } && ++i == words.Length)
                return argument;
        }

        return null;
    }
}
