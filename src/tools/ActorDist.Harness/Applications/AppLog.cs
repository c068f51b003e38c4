using System.Text.RegularExpressions;

namespace ActorDist.Harness.Applications;

/// <summary>Finds the cause of a failed start in an application's output, which may end with a long stack trace or a shutdown.</summary>
internal static partial class AppLog
{
    private const string Unhandled = "Unhandled exception. ";
    private const int ShownErrors = 6;
    private const int ShownLines = 6;

    /// <summary>The first errors of the latest start, then its last lines, and then the remedy for each cause that they show.</summary>
    public static IEnumerable<string> Explain(IReadOnlyList<string> log, int? exitCode = null)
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
        shown.AddRange(Remedies(lines, exitCode));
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

    private static IEnumerable<string> Remedies(List<string> lines, int? exitCode)
    {
        if (lines.Exists(line => line.Contains("Cannot read keys", StringComparison.Ordinal)))
        {
            yield return "A node has no keyboard. Wait with Console.ReadLine() or ActorSystem.WhenTerminated instead of Console.ReadKey().";
        }

        if (lines.Exists(line => line.Contains("address already in use", StringComparison.OrdinalIgnoreCase)))
            yield return "The nodes share this machine. To give each its own port, pass for example: --env Metrics__Port={port:metrics}";
        if (lines.Exists(line => line.StartsWith(AgentSettings.UnreachableLine, StringComparison.Ordinal) || Unreachable().IsMatch(line)))
            yield return "A server that the application needs does not answer. Start it, or pass its address with --env NAME=VALUE.";
        if (lines.Exists(MissingSetting().IsMatch))
            yield return "If a setting is missing, pass it with --env NAME=VALUE, or choose a profile that has it with --launch-profile.";
        if (exitCode is 0 && !lines.Exists(Error().IsMatch))
        {
            yield return "The program ended without an error, but a node must keep running. End it with app.Run() or await "
                + "system.WhenTerminated. If it needs arguments, pass them with --arg.";
        }
    }

    [GeneratedRegex(@"^\s*(?:at \S+\(|--- End of |$)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Frame();

    [GeneratedRegex(@"Exception\b|^(?:fail|crit): |\b(?:ERROR|ERR|FTL)\b", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Error();

    /// <summary>Akka.Remote's own refusals are normal while the nodes start.</summary>
    [GeneratedRegex(
        @"^(?!.*(?:Akka\.Remote|DotNetty|akka\.tcp)).*"
            + @"(?:Failed to connect to|network-related or instance-specific|not possible to connect to|Unable to connect to"
            + @"|(?:Unhandled exception|HttpRequestException).*(?:refused|not known))",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Unreachable();

    [GeneratedRegex(
        @"(?:ArgumentNull|OptionsValidation|Configuration)Exception"
            + @"|(?:InvalidOperation|Argument|\.)Exception: .*(?:not found|missing|required|not set|not configured|not been initialized)",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex MissingSetting();
}
