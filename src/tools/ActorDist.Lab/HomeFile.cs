using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Management.Files;

namespace ActorDist.Lab;

/// <summary>A JSON file in the cluster's folder, through which one command shows its progress to the others.</summary>
internal static class HomeFile
{
    public static void Write<T>(ClusterHome home, string name, T value) =>
        AtomicFile.WriteAllText(Path.Combine(home.Folder, name), JsonSerializer.Serialize(value, JsonSerializerOptions.Web));

    /// <summary>Null if the file is missing or damaged. It is not synced, so a power failure can leave it empty.</summary>
    public static T? Read<T>(ClusterHome home, string name)
        where T : class
    {
        var path = Path.Combine(home.Folder, name);
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<T>(File.ReadAllText(path), JsonSerializerOptions.Web) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
