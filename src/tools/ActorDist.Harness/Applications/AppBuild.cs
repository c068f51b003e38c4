using System.Text.Json.Serialization;

namespace ActorDist.Harness.Applications;

/// <summary>One build of a project. Nodes run a copy of its output, so the next build does not change files that are in use.</summary>
/// <param name="Project">The full path of the project file.</param>
/// <param name="Assembly">The program in the copy.</param>
/// <param name="Fingerprint">Identifies the source files as they were when the build began.</param>
/// <param name="Arguments">From <c>actordist.json</c>.</param>
/// <param name="Variables">From <c>actordist.json</c>, each <c>NAME=VALUE</c>.</param>
internal sealed record AppBuild(
    string Project, string Assembly, string Fingerprint, IReadOnlyList<string> Arguments, IReadOnlyList<string> Variables)
{
    [JsonIgnore]
    public string Name => Path.GetFileNameWithoutExtension(Project);

    [JsonIgnore]
    public string Folder => Path.GetDirectoryName(Assembly)!;
}
