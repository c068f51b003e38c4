using System.Globalization;

namespace ActorDist.Pbm.CommandLine;

/// <summary>The options that are pbm's own and not a command's. A value stands behind its option, or in the same word after <c>=</c>.</summary>
internal static class OwnOptions
{
    private static readonly TimeSpan UsualInterval = TimeSpan.FromSeconds(2);

    /// <summary>Reads the option at a place, and <c>--</c>, which ends them.</summary>
    /// <param name="invocation">Gets what the option says.</param>
    /// <param name="words">The line.</param>
    /// <param name="i">The place; moved on to the option's value where that is a word of its own.</param>
    /// <returns>False where no such option stands there.</returns>
    /// <exception cref="UsageException">It needs a value, or the value is out of bounds.</exception>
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

    /// <summary>Reads <c>-f FILE</c>, which stands for a command and so has its place before one only.</summary>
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

    /// <summary>The time that <c>--timeout</c> says, in seconds with an <c>s</c> or without, or null where that is no time.</summary>
    public static TimeSpan? TimeoutOf(string? text) =>
        double.TryParse(text is [.. var number, 's'] ? number : text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
        && seconds is > 0 and <= 86_400
            ? TimeSpan.FromSeconds(seconds)
            : null;
}
