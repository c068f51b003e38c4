using System.Text.RegularExpressions;

namespace ActorDist.Lab.Processes;

/// <summary>Gives the nodes of an installed lab the JIT settings that the scripts export. The user's own variables win.</summary>
internal static partial class CompilerSettings
{
    [GeneratedRegex(@"\$\{(?<name>DOTNET_\w+):-(?<value>\w+)\}", RegexOptions.None, 10_000)]
    private static partial Regex Default { get; }

    public static void Export(string command)
    {
        foreach (var (name, value) in Of(command))
        {
            if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name)))
                Environment.SetEnvironmentVariable(name, value);
        }
    }

    public static IEnumerable<(string Name, string Value)> Of(string command) => command switch
    {
        // Benchmarks and upgrades run nodes as they are deployed.
        _ when command is "upgrade" || command.StartsWith("bench", StringComparison.Ordinal) => [],
        "cluster" => Read("local-cluster.env"),
        "demo" => [.. Read("short-lived.env"), .. Read("demo.env")],
        _ => Read("short-lived.env"),
    };

    private static IEnumerable<(string Name, string Value)> Read(string file)
    {
        using var reader = new StreamReader(typeof(CompilerSettings).Assembly.GetManifestResourceStream(file)!);
        return Default.Matches(reader.ReadToEnd()).Select(match => (match.Groups["name"].Value, match.Groups["value"].Value));
    }
}
