using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.CommandLine;

/// <summary>
/// Parses a command's switches: <c>-v X</c> (even if X starts with a dash), <c>-v=X</c>, <c>-v@FILE</c> for a file's text, and <c>-v@-</c>
/// for standard input.
/// </summary>
internal sealed class SwitchReader(IReadOnlyList<PbmFrames.Argument> arguments)
{
    /// <summary>Parses one switch.</summary>
    /// <param name="words">The command line.</param>
    /// <param name="i">The switch's index. Advanced to the last word consumed.</param>
    /// <param name="read">Receives the switch and its value as separate words.</param>
    /// <returns>False if the command has no such switch.</returns>
    /// <exception cref="UsageException">The value is invalid or cannot be read.</exception>
    public bool TryRead(IReadOnlyList<string> words, ref int i, List<string> read)
    {
        var word = words[i];
        var end = word.AsSpan().IndexOfAny('=', '@') is >= 0 and var mark ? mark : word.Length;
        var name = word[..end];
        if (Find(name) is not { } argument || (argument.Flag && end < word.Length && word[end] == '@'))
            return false;
        if (argument.Flag)
        {
            if (end == word.Length || IsTrue(name, word[(end + 1)..]))
                read.Add(name);
            return true;
        }

        read.Add(name);
        if (end == word.Length)
        {
            // In `-v -- X`, the value is X.
            if (i + 2 < words.Count && words[i + 1] is "--" && Find(words[i + 2]) is null)
                i++;
            if (i + 1 < words.Count)
                read.Add(words[++i]);
        }
        else if (word[end] == '=')
        {
            read.Add(word[(end + 1)..]);
        }
        else
        {
            var file = end + 1 < word.Length ? word[(end + 1)..]
                : i + 1 < words.Count ? words[++i]
                : throw new UsageException($"'{word}' needs a file's name, or - for standard input");
            read.Add(TextInput.ReadAll(file));
        }

        return true;
    }

    private PbmFrames.Argument? Find(string name) =>
        arguments.FirstOrDefault(argument => argument.Switches.Contains(name, StringComparer.Ordinal));

    private static bool IsTrue(string name, string text) => bool.TryParse(text, out var isTrue)
        ? isTrue
        : throw new UsageException($"'{name}' is a flag and accepts only true or false, not '{text}'");
}
