using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary>The files that the launcher keeps in a cluster's folder. The folder may hold the user's own files too.</summary>
internal static class HomeContents
{
    private const string ShutdownFile = "shutdown.json";

    private static readonly string[] ClusterFiles = ["faults.json", "traffic.json", "traffic.stop", "traffic.lock", "cluster.json"];

    /// <summary>The pid file goes last. It marks the folder as the launcher's, so an interrupted deletion can be repeated.</summary>
    private static readonly string[] ProcessFiles = ["bootstrap-permit", "console.log", "pid"];

    private static IEnumerable<string> NodeNames => Enumerable.Range(1, NodeSpec.MaxNodes).Select(number => $"n{number}");

    public static bool HasData(ClusterHome home) => NodeNames.Any(node => File.Exists(Path.Combine(home.Folder, node, "data", "identity")));

    /// <summary>Deletes the data, logs and options, including those of nodes that a smaller <c>up</c> left out. Nothing may run.</summary>
    /// <exception cref="ClusterException">A file cannot be deleted.</exception>
    public static void Delete(ClusterHome home)
    {
        try
        {
            foreach (var process in NodeNames.Append(CloudSpec.Name).Append("dashboard"))
                DeleteProcessFolder(Path.Combine(home.Folder, process));
            if (File.Exists(home.SpecFile))
                DeleteFiles(home.Folder, ClusterFiles);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ClusterException($"The old cluster was not deleted completely: {e.Message} Fix that, and repeat the command.", e);
        }

        home.Reload();
    }

    /// <summary>Tells commands that still wait for nodes that they must not restart them.</summary>
    public static void RecordShutdown(ClusterHome home) => HomeFile.Write(home, ShutdownFile, $"{DateTimeOffset.UtcNow:O}");

    public static string? LastShutdown(ClusterHome home) => HomeFile.Read<string>(home, ShutdownFile);

    private static void DeleteProcessFolder(string folder)
    {
        if (!File.Exists(Path.Combine(folder, "pid")))
            return;

        var data = new DirectoryInfo(Path.Combine(folder, "data"));
        if (data.Exists)
            data.Delete(recursive: true);
        DeleteFiles(folder, ProcessFiles);
        if (!Directory.EnumerateFileSystemEntries(folder).Any())
            Directory.Delete(folder);
    }

    private static void DeleteFiles(string folder, string[] names)
    {
        foreach (var name in names)
            File.Delete(Path.Combine(folder, name));
    }
}
