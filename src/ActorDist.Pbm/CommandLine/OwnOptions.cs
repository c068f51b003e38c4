using System.Globalization;

namespace ActorDist.Pbm.CommandLine;

/// <summary>Parses pbm's global options. A value is either the next word or follows <c>=</c>.</summary>
internal static class OwnOptions
{
    private static readonly TimeSpan UsualInterval = TimeSpan.FromSeconds(2);

    /// <summary>Parses one option, or the <c>--</c> that ends the options.</summary>
    /// <param name="invocation">Updated with the option.</param>
    /// <param name="words">The command line.</param>
    /// <param name="i">The option's index. Advanced if the value is a separate word.</param>
    /// <returns>False if the word is not a global option.</returns>
    /// <exception cref="UsageException">The value is missing or out of range.</exception>
    public static bool TryRead(ref Invocation invocation, IReadOnlyList<string> words, ref int i)
    {
        if (invocation.IsClosed)
            return false;
        Invocation? read = words[i] switch
        {
            "--" => invocation with { IsClosed = true },
            "--json" => invocation with { Json = true },
            "--all" => invocation with { All = true },
            "--outcomes" => invocation with { Outcomes = true },
            "--watch" => invocation with { Watch = UsualInterval },
            _ when words[i].StartsWith("--watch=", StringComparison.Ordinal) => invocation with { Watch = IntervalOf(words[i]["--watch=".Length..]) },
            "--help" or "-h" => invocation with { Help = true },
            "--version" => invocation with { Version = true },
            _ when Value(words, ref i, "--timeout") is { } seconds => invocation with { Timeout = TimeoutOf(seconds) ?? throw NoTimeout(seconds) },
            _ when Value(words, ref i, "--token") is { } token => invocation with { Token = token },
            _ when Value(words, ref i, "--format") is { } format => invocation with { Tables = IsTable("--format", format) },
            _ => null,
        };
        invocation = read ?? invocation;
        return read is not null;
    }

    /// <summary>Parses <c>-f FILE</c>. It replaces the command, so it is not recognized after one.</summary>
    /// <inheritdoc cref="TryRead"/>
    public static bool TryReadScript(ref Invocation invocation, IReadOnlyList<string> words, ref int i)
    {
        if (invocation.IsClosed || (Value(words, ref i, "--file") ?? Value(words, ref i, "-f")) is not { } file)
            return false;
        invocation = invocation with { Script = file };
        return true;
    }

    /// <exception cref="UsageException">The format is unknown.</exception>
    public static bool IsTable(string source, string format) =>
        format is "table" or "rows" ? format is "table" : throw new UsageException($"{source} must be table or rows, not '{format}'");

    private static TimeSpan IntervalOf(string text) => TimeoutOf(text) is { TotalSeconds: >= 0.1 and <= 3600 } interval
        ? interval
        : throw new UsageException($"--watch=SECONDS takes 0.1 to 3600, not '{text}'");

    private static UsageException NoTimeout(string text) =>
        new($"--timeout takes a number of seconds above 0 and up to 86400, not '{text}'");

    private static string? Value(IReadOnlyList<string> words, ref int i, string option)
    {
        var word = words[i];
        if (word.StartsWith($"{option}=", StringComparison.Ordinal))
            return word[(option.Length + 1)..];
        if (!string.Equals(word, option, StringComparison.Ordinal))
            return null;
        return i + 1 < words.Count ? words[++i] : throw new UsageException($"option '{option}' needs a value");
    }

    /// <summary>Parses seconds with an optional <c>s</c> suffix. Returns null if the value is invalid.</summary>
    public static TimeSpan? TimeoutOf(string? text) =>
        double.TryParse(text is [.. var number, 's'] ? number : text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
        && seconds is > 0 and <= 86_400
            ? TimeSpan.FromSeconds(seconds)
            : null;
}
