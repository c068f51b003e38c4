using System.Text.Json.Serialization;

namespace ActorDist.Harness.Applications;

/// <summary>One build of a project. The cluster's folder keeps a snapshot of it, from which each node gets its own files.</summary>
/// <param name="Project">The full path of the project file.</param>
/// <param name="Assembly">The program in the snapshot.</param>
/// <param name="Arguments">From <c>actordist.json</c>.</param>
/// <param name="Variables">From <c>actordist.json</c>, each <c>NAME=VALUE</c>.</param>
internal sealed record AppBuild(string Project, string Assembly, IReadOnlyList<string> Arguments, IReadOnlyList<string> Variables)
{
    /// <summary>The snapshot of the folder in which <c>dotnet run</c> would run it. Null in a build of 0.1.1930.</summary>
    public string? Content { get; init; }

    public LaunchProfile? Profile { get; init; }

    /// <summary>The project's <c>StartArguments</c>.</summary>
    public IReadOnlyList<string> RunArguments { get; init; } = [];

    public string? UserSecretsId { get; init; }

    /// <summary>Null unless <c>actordist.json</c> has groups.</summary>
    public AppGroup? Group { get; init; }

    [JsonIgnore]
    public bool IsMember => Group?.IsMember ?? true;

    /// <summary>The same for all builds that replace each other. Two groups may share a project.</summary>
    [JsonIgnore]
    public (string Project, string? Group) Origin => (Project, Group?.Name);

    /// <summary>Only a build that has no snapshot yet has this. A snapshot keeps it in a file.</summary>
    [JsonIgnore]
    public BuildInputs? Inputs { get; init; }

    [JsonIgnore]
    public string Name => Path.GetFileNameWithoutExtension(Project);

    [JsonIgnore]
    public string Folder => Path.GetDirectoryName(Assembly)!;

    public bool IsSameAs(AppBuild? other) => string.Equals(Assembly, other?.Assembly, StringComparison.Ordinal);
}
