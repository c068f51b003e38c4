using System.CommandLine.Parsing;
using System.Text.Json;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>The parts of a profile in <c>launchSettings.json</c> that <c>dotnet run</c> applies, except for its addresses.</summary>
internal sealed record LaunchProfile(string Name, IReadOnlyList<string> Arguments, IReadOnlyDictionary<string, string> Variables)
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        ReadCommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    public static string FileOf(string project)
    {
        var folder = Path.GetExtension(project) is ".vbproj" ? "My Project" : "Properties";
        return Path.Combine(Path.GetDirectoryName(project)!, folder, "launchSettings.json");
    }

    /// <summary>The named profile, or else the first that runs the project. Null if none was named and there is none.</summary>
    /// <exception cref="ClusterException">The file is invalid, or lacks the named profile.</exception>
    public static LaunchProfile? Of(string project, string? name)
    {
        var file = FileOf(project);
        var profiles = Read(file).Where(profile => profile.Value?.CommandName is "Project").ToList();
        var chosen = profiles.Find(profile => name is null || string.Equals(profile.Key, name, StringComparison.OrdinalIgnoreCase));
        if (chosen.Value is { } stored)
        {
            var arguments = CommandLineParser.SplitCommandLine(Environment.ExpandEnvironmentVariables(stored.CommandLineArgs ?? ""));
            var variables = (stored.EnvironmentVariables ?? []).ToDictionary(
                variable => variable.Key, variable => Environment.ExpandEnvironmentVariables($"{variable.Value}"), StringComparer.Ordinal);
            return new LaunchProfile(chosen.Key, [.. arguments], variables);
        }

        if (name is null)
            return null;
        var known = profiles.Count == 0 ? "none" : string.Join(", ", profiles.Select(profile => profile.Key));
        throw new ClusterException($"{file} has no profile '{name}' with the commandName Project. It has: {known}.");
    }

    private static OrderedDictionary<string, Stored?> Read(string file)
    {
        try
        {
            return File.Exists(file) ? JsonSerializer.Deserialize<Settings>(File.ReadAllText(file), Format)?.Profiles ?? [] : [];
        }
        catch (JsonException e)
        {
            throw new ClusterException($"{file} is invalid in line {e.LineNumber + 1}, at {e.Path}. Correct or remove it.", e);
        }
    }

    private sealed record Settings(OrderedDictionary<string, Stored?>? Profiles);

    private sealed record Stored(string? CommandName, string? CommandLineArgs, Dictionary<string, JsonElement>? EnvironmentVariables);
}
