using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>Builds a node that is given as source: a .NET project, its directory, or a standalone C# file.</summary>
internal static class NodeProject
{
    /// <summary>Returns the project or C# file at a path, or null if there is none.</summary>
    public static string? Find(string path) =>
        File.Exists(path) ? (Path.GetExtension(path) is ".cs" or ".csproj" or ".fsproj" ? path : null)
        : Directory.Exists(path) && Directory.GetFiles(path, "*.*proj") is [var only] ? only
        : null;

    /// <summary>Builds the source and returns the assembly path.</summary>
    /// <exception cref="ClusterException">The build failed.</exception>
    public static async Task<string> BuildAsync(string source, CancellationToken cancellation) =>
        (await Tool.RunAsync(cancellation, "dotnet", "build", source, "-c", "Release", "-nologo", "-t:Build", "-getProperty:TargetPath")).Trim();
}
