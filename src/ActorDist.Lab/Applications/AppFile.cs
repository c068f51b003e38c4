using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>The optional <c>actordist.json</c> beside a project file, with the application's arguments and traffic.</summary>
internal sealed record AppFile
{
    public const string Name = "actordist.json";

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        ReadCommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
        RespectNullableAnnotations = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    public IReadOnlyList<string> Args { get; init; } = [];

    public IReadOnlyDictionary<string, string> Env { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    public TrafficPlan Traffic { get; init; } = new();

    /// <exception cref="ClusterException">The file is invalid.</exception>
    public static AppFile Beside(string project)
    {
        var path = Path.Combine(Path.GetDirectoryName(project)!, Name);
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<AppFile>(File.ReadAllText(path), Format) ?? new AppFile() : new AppFile();
        }
        catch (JsonException e)
        {
            throw new ClusterException($"{path} is invalid at {e.Path}: {e.Message} Its fields are args, env and traffic.", e);
        }
    }
}
