using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Reports;

/// <summary>
/// A subfolder of <c>--report</c> that the lab replaces or deletes as a whole. A marker file tells it from a user's folder of that name.
/// </summary>
internal static class OutputFolder
{
    private const string Marker = ".actordist-output";

    /// <summary>Creates the folder, or accepts one that an earlier run has created. The caller may then delete it.</summary>
    /// <exception cref="ClusterException">The lab did not create it, and it is not empty.</exception>
    public static void Claim(string path)
    {
        RequireOwn(path);
        GitIgnore.CreateFolder(path);
        File.WriteAllText(Path.Combine(path, Marker), "The lab replaces this folder. Keep your own files elsewhere.\n");
    }

    /// <summary>Deletes the folder if it exists.</summary>
    /// <exception cref="ClusterException">The lab did not create it, and it is not empty.</exception>
    public static void Delete(string path)
    {
        RequireOwn(path);
        if (Directory.Exists(path))
            Directory.Delete(path, recursive: true);
    }

    /// <exception cref="ClusterException">The lab did not create it, and it is not empty.</exception>
    public static void RequireOwn(string path)
    {
        var hasContent = Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any();
        if (hasContent && !File.Exists(Path.Combine(path, Marker)))
            throw new ClusterException($"{path} would be replaced, but the lab has no record of it. Move it, or pass another --report.");
    }
}
