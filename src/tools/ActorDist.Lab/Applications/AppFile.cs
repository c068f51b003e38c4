using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Tells the ActorDist lab how to run and check an application. It lies beside the project file, or above several.</summary>
/// <remarks>The summaries of this type, its properties and their types are the descriptions in <see cref="AppFileSchema"/>.</remarks>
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

    /// <summary>The JSON schema of this file, for editors. <c>lab init</c> writes it.</summary>
    [JsonPropertyName("$schema")]
    public string? Schema { get; init; }

    /// <summary>The arguments of every node. Each node gets its own value for a placeholder such as <c>{port}</c>.</summary>
    public IReadOnlyList<string> Args { get; init; } = [];

    /// <summary>The environment variables of every node. A value may have placeholders.</summary>
    public IReadOnlyDictionary<string, string> Env { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Each <c>NAME=VALUE</c>.</summary>
    internal IReadOnlyList<string> Variables => [.. Env.Select(each => $"{each.Key}={each.Value}")];

    /// <summary>
    /// The servers that the application uses, each as <c>"db": "127.0.0.1:5432"</c>. Every node reaches them through links that faults
    /// can cut or slow, at <c>{host:db}</c> and <c>{port:db}</c>.
    /// </summary>
    public IReadOnlyDictionary<string, string> Dependencies { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The kinds of node, by name. The first group's nodes are n1, n2 and so on, and the next group's follow.</summary>
    public OrderedDictionary<string, GroupPlan> Groups { get; init; } = [];

    /// <summary>Whether the application joins by its own seeds or by Cluster Bootstrap, instead of through the lab's seeds.</summary>
    public bool OwnJoin { get; init; }

    /// <summary>The requests that <c>lab cluster traffic</c> and the dashboard send.</summary>
    public TrafficPlan Traffic { get; init; } = new();

    /// <summary>The write and the read with which <c>lab test</c> looks for lost and repeated writes.</summary>
    public CheckPlan Check { get; init; } = new();

    public static string PathBeside(string project) => Path.Combine(Path.GetDirectoryName(project)!, Name);

    /// <summary>The check of the first file that has one.</summary>
    /// <exception cref="ClusterException">A file is invalid.</exception>
    public static CheckPlan CheckOf(AppSpec app) => AllOf(app.Builds).Select(file => file.Check).MaxBy(check => check.Write is not null)!;

    /// <exception cref="ClusterException">The file is invalid.</exception>
    public static AppFile Beside(string project) => At(PathBeside(project));

    /// <summary>The files that describe an application: the one with its groups, if any, and then those beside its projects.</summary>
    /// <exception cref="ClusterException">A file is invalid.</exception>
    public static IReadOnlyList<AppFile> AllOf(IReadOnlyList<AppBuild> builds)
    {
        var paths = builds.Select(NodeGroups.FileOf).OfType<string>().Concat(builds.Select(build => PathBeside(build.Project)));
        return [.. paths.Distinct(StringComparer.Ordinal).Select(At)];
    }

    /// <exception cref="ClusterException">The file is invalid.</exception>
    public static AppFile At(string path)
    {
        try
        {
            if (!File.Exists(path))
                return new AppFile();

            var file = JsonSerializer.Deserialize<AppFile>(File.ReadAllText(path), Format) ?? new AppFile();
            if (file.Lists().FirstOrDefault(list => list.Items.Any(item => item is null)).Field is { } field)
                throw new ClusterException($"{path} has null in {field}. Give a value, or remove the item.");
            return file;
        }
        catch (JsonException e)
        {
            throw new ClusterException($"{path} is invalid in line {e.LineNumber + 1}, at {e.Path}. {AppFileMistake.Explain(e)}", e);
        }
    }

    /// <summary>The serializer lets the items of these be null.</summary>
    private IEnumerable<(string Field, IEnumerable<object?> Items)> Lists()
    {
        yield return ("args", Args);
        yield return ("env", Env.Values);
        yield return ("dependencies", Dependencies.Values);
        yield return ("traffic.routes", Traffic.Routes);
        yield return ("traffic.headers", Traffic.Headers);
        yield return ("check.headers", Check.Headers);
        yield return ("check.faults", Check.Faults);
        yield return ("groups", Groups.Values);
        foreach (var (name, group) in Groups)
        {
            yield return ($"groups.{name}.args", group.Args);
            yield return ($"groups.{name}.env", group.Env.Values);
            yield return ($"groups.{name}.roles", group.Roles ?? []);
        }
    }
}
