using ActorDist.Testbed.Processes;
using Microsoft.Extensions.Configuration;

namespace ActorDist.Harness.Applications;

/// <summary>Reads the files from which .NET's default host takes an application's settings.</summary>
internal static class AppSettingsFiles
{
    /// <summary>Each value under the name of the environment variable that would override it.</summary>
    /// <exception cref="ClusterException">A file is not valid JSON.</exception>
    public static IEnumerable<(string Variable, string Value)> Read(AppBuild build, string environment)
    {
        var files = new ConfigurationBuilder();
        if (build.Content is { } folder)
        {
            files.AddJsonFile(Path.Combine(folder, "appsettings.json"), optional: true);
            files.AddJsonFile(Path.Combine(folder, $"appsettings.{environment}.json"), optional: true);
        }

        if (build.UserSecretsId is { Length: > 0 } id && string.Equals(environment, "Development", StringComparison.OrdinalIgnoreCase))
            files.AddUserSecrets(id);

        try
        {
            var settings = files.Build().AsEnumerable().Where(setting => setting.Value is not null);
            return [.. settings.Select(setting => (setting.Key.Replace(":", "__", StringComparison.Ordinal), setting.Value!))];
        }
        catch (InvalidDataException e)
        {
            throw new ClusterException($"The settings of {build.Name} are invalid. {e.Message} {e.GetBaseException().Message}", e);
        }
    }
}
