using ActorDist.AppTest.Runs;
using ActorDist.Harness.Processes;

namespace ActorDist.AppTest.Output;

/// <summary>The command line that repeats one run of a test.</summary>
/// <param name="options">The typed options, each with one value or none.</param>
internal sealed class RepeatCommand(IReadOnlyList<(string Name, string? Value)> options)
{
    private const string Hidden = "...";

    /// <summary>A repeat chooses these itself.</summary>
    private static readonly string[] Replaced = ["--seed", "--seeds", "--only", "--report", "--json"];

    private static readonly string[] MayHoldSecrets = ["--header", "--body", "--expect", "--env", "--arg", "--set"];

    public string Of(TestSettings settings) => Format(options, settings);

    /// <summary>The same for a report, which is made to be shared. It lacks queries, bodies, headers and settings.</summary>
    public string Redacted(TestSettings settings) => Format(options.Select(option => (option.Name, Redact(option))), settings);

    private static string? Redact((string Name, string? Value) option)
    {
        if (MayHoldSecrets.Contains(option.Name, StringComparer.Ordinal))
            return Hidden;
        if (option is not (("--write" or "--read"), { } call))
            return option.Value;

        var path = call.IndexOf('/', StringComparison.Ordinal);
        var end = path < 0 ? 0 : call.IndexOfAny(['?', ' ', '\t', '\n'], path);
        return end < 0 ? call : $"{call[..(end + 1)]}{Hidden}";
    }

    private static string Format(IEnumerable<(string Name, string? Value)> shown, TestSettings settings)
    {
        var words = shown.Where(option => !Replaced.Contains(option.Name, StringComparer.Ordinal))
            .Select(option => option.Value is null ? option.Name : $"{option.Name} {Installation.Current.Quote(option.Value)}")
            .Append($"--seed {settings.Seed}");
        if (settings.Only is { } only)
            words = words.Append($"--only {string.Join(',', only.DefaultIfEmpty(0))}");
        return Installation.Current.Hint("./scripts/lab.sh test ") + string.Join(' ', words);
    }
}
