using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Applications;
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
        AllowDuplicateProperties = false,
        Converters = { new JsonAsText(allowsStructures: false) },
        RespectNullableAnnotations = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>Editors read it.</summary>
    [JsonPropertyName("$schema")]
    public string? Schema { get; init; }

    public IReadOnlyList<string> Args { get; init; } = [];

    public IReadOnlyDictionary<string, string> Env { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Each <c>NAME=VALUE</c>.</summary>
    internal IReadOnlyList<string> Variables => [.. Env.Select(each => $"{each.Key}={each.Value}")];

    public TrafficPlan Traffic { get; init; } = new();

    public CheckPlan Check { get; init; } = new();

    /// <summary>The check of the first project that has one.</summary>
    /// <exception cref="ClusterException">A file is invalid.</exception>
    public static CheckPlan CheckOf(AppSpec app) =>
        app.Builds.Select(build => Beside(build.Project).Check).MaxBy(check => check.Write is not null)!;

    /// <exception cref="ClusterException">The file is invalid.</exception>
    public static AppFile Beside(string project) => At(Path.Combine(Path.GetDirectoryName(project)!, Name));

    /// <exception cref="ClusterException">The file is invalid.</exception>
    public static AppFile At(string path)
    {
        try
        {
            if (!File.Exists(path))
                return new AppFile();

            var file = JsonSerializer.Deserialize<AppFile>(File.ReadAllText(path), Format) ?? new AppFile();
            string?[] items =
            [
                .. file.Args, .. file.Env.Values, .. file.Traffic.Routes, .. file.Traffic.Headers, .. file.Check.Headers,
                .. file.Check.Faults,
            ];
            if (Array.Exists(items, item => item is null))
                throw new ClusterException($"{path} has null in args, env, routes or headers. Give a string, or remove the item.");
            return file;
        }
        catch (JsonException e)
        {
            throw new ClusterException($"{path} is invalid in line {e.LineNumber + 1}, at {e.Path}. {Expectation(e.Path ?? "")}", e);
        }
    }

    private static string Expectation(string path) => path.ToLowerInvariant().Split('.', '[') switch
    {
        [_, "args", ..] => "Give args once, as a list of strings or numbers.",
        [_, "env", ..] => "Give env once, as an object in which each name appears once, with a string, number or boolean.",
        [_, "traffic", "routes" or "headers", ..] => "Give it once, as a list of strings.",
        [_, "traffic", "retry"] => "Give it once, as true or false.",
        [_, "traffic", "expect" or "watch"] => "Give it once, as a string.",
        [_, "traffic", ..] => "Give traffic once, as an object with the fields routes, body, headers, retry, expect and watch.",
        _ => "It must be one JSON object with the fields args, env, traffic and check.",
    };
}
