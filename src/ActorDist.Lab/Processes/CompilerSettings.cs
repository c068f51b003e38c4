using System.Text.RegularExpressions;

namespace ActorDist.Lab.Processes;

/// <summary>Gives the nodes of an installed lab the JIT settings that the scripts export. The user's own variables win.</summary>
internal static partial class CompilerSettings
{
    [GeneratedRegex(@"\$\{(?<name>DOTNET_\w+):-(?<value>\w+)\}", RegexOptions.None, 10_000)]
    private static partial Regex Default { get; }

    public static void Export(string command)
    {
        // Benchmarks and upgrades run nodes as they are deployed.
        if (command is "upgrade" || command.StartsWith("bench", StringComparison.Ordinal))
            return;
        var file = command is "cluster" ? "local-cluster.env" : "short-lived.env";
        using var reader = new StreamReader(typeof(CompilerSettings).Assembly.GetManifestResourceStream(file)!);
        foreach (var setting in Default.Matches(reader.ReadToEnd()).Select(match => match.Groups))
        {
            if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable(setting["name"].Value)))
                Environment.SetEnvironmentVariable(setting["name"].Value, setting["value"].Value);
        }
    }
}
