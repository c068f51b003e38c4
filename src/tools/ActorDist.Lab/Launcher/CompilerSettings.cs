using System.Text.RegularExpressions;

namespace ActorDist.Lab.Launcher;

/// <summary>Gives the nodes of an installed lab the JIT settings that the scripts export. The user's own variables win.</summary>
internal static partial class CompilerSettings
{
    [GeneratedRegex(@"\$\{(?<name>DOTNET_\w+):-(?<value>\w+)\}", RegexOptions.None, 10_000)]
    private static partial Regex Default { get; }

    public static void Export(string[] arguments)
    {
        foreach (var (name, value) in Of(arguments))
        {
            if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name)))
                Environment.SetEnvironmentVariable(name, value);
        }
    }

    public static IEnumerable<(string Name, string Value)> Of(params string[] arguments) => arguments.FirstOrDefault("") switch
    {
        "cluster" => Read("local-cluster.env"),
        "demo" => [.. Read("short-lived.env"), .. Read("demo.env")],
        "bench-curves" => Read("short-lived.env"),
        "bench-scaling" when arguments.Any(each => each.StartsWith("--first-load", StringComparison.Ordinal)) => Of("cluster"),
        // Other benchmarks and upgrades run nodes as they are deployed.
        var command when command is "upgrade" || command.StartsWith("bench", StringComparison.Ordinal) => [],
        _ => Read("short-lived.env"),
    };

    private static IEnumerable<(string Name, string Value)> Read(string file)
    {
        using var reader = new StreamReader(typeof(CompilerSettings).Assembly.GetManifestResourceStream(file)!);
        return Default.Matches(reader.ReadToEnd()).Select(match => (match.Groups["name"].Value, match.Groups["value"].Value));
    }
}
