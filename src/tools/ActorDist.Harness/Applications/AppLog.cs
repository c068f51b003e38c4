using System.Text.RegularExpressions;

namespace ActorDist.Harness.Applications;

/// <summary>Finds the cause of a failed start in an application's output, which may end with a long stack trace or a shutdown.</summary>
internal static partial class AppLog
{
    private const string Unhandled = "Unhandled exception. ";
    private const int ShownErrors = 6;
    private const int ShownLines = 6;

    /// <summary>The first errors of the latest start, then its last lines. If Akka did not take our settings, also the fix.</summary>
    public static IEnumerable<string> Explain(IReadOnlyList<string> log)
    {
        var start = StartOf(log);
        var lines = log.Skip(start + 1).Where(line => !Frame().IsMatch(line)).ToList();
        var errors = lines.SkipLast(ShownLines).Where(line => Error().IsMatch(line)).Distinct(StringComparer.Ordinal).Take(ShownErrors);
        var shown = errors.ToList();
        if (shown.Count > 0)
            shown.Add("...");
        shown.AddRange(lines.TakeLast(ShownLines));

        var hasOwnSettings = lines.Exists(line => line.Contains("remoting", StringComparison.OrdinalIgnoreCase))
            && !lines.Exists(line => line.StartsWith(AgentSettings.FoundLine, StringComparison.Ordinal));
        if (start >= 0 && hasOwnSettings)
            shown.Add(AgentSettings.SetupAdvice);
        if (lines.Exists(line => line.Contains("Cannot read keys", StringComparison.Ordinal)))
            shown.Add("A node has no keyboard. Wait with Console.ReadLine() or ActorSystem.WhenTerminated instead of Console.ReadKey().");
        if (lines.Exists(line => line.Contains("address already in use", StringComparison.OrdinalIgnoreCase)))
            shown.Add("The nodes share this machine. To give each its own port, pass for example: --env Metrics__Port={port:metrics}");
        return shown;
    }

    /// <summary>The type and the first line of the exception that ended the latest start. Null if none did.</summary>
    public static string? UnhandledException(IReadOnlyList<string> log)
    {
        var line = log.Skip(StartOf(log) + 1).LastOrDefault(each => each.StartsWith(Unhandled, StringComparison.Ordinal));
        return line?[Unhandled.Length..];
    }

    private static int StartOf(IReadOnlyList<string> log) =>
        log.ToList().FindLastIndex(line => line.StartsWith(AgentSettings.StartLine, StringComparison.Ordinal));

    [GeneratedRegex(@"^\s*(?:at \S+\(|--- End of |$)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Frame();

    [GeneratedRegex(@"Exception\b|^(?:fail|crit): |\b(?:ERROR|ERR|FTL)\b", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Error();
}
