using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>The files that the launcher keeps in a cluster's folder. The folder may hold the user's own files too.</summary>
internal static class HomeContents
{
    private const string ShutdownFile = "shutdown.json";
    private const string Dashboard = "dashboard";

    private static readonly string[] ClusterFiles = ["faults.json", "traffic.json", "traffic.stop", "traffic.lock", "cluster.json"];

    /// <summary>The pid file goes last. It marks the folder as the launcher's, so an interrupted deletion can be repeated.</summary>
    private static readonly string[] ProcessFiles = ["bootstrap-permit", NodeProcess.BuildFile, "console.log", "pid"];

    private static IEnumerable<string> NodeNames => Enumerable.Range(1, NodeSpec.MaxNodes).Select(number => $"n{number}");

    public static bool HasData(ClusterHome home) => NodeNames.Any(node => File.Exists(Path.Combine(home.Folder, node, "data", "identity")));

    /// <summary>A launch marks a folder as the launcher's, so a later fresh start would delete the files that were there before.</summary>
    /// <exception cref="ClusterException">A process would keep its data in a folder that holds something else.</exception>
    public static void RequireNoForeignData(ClusterHome home, ClusterSpec spec)
    {
        var folders = spec.Nodes.Select(node => Path.Combine(home.Folder, node.Name)).ToList();
        if (spec.Cloud is not null)
            folders.Add(Path.Combine(home.Folder, CloudSpec.Name));

        foreach (var folder in folders.Where(folder => LaunchedIn(folder) is null))
        {
            var data = new DirectoryInfo(Path.Combine(folder, "data"));
            var names = data.Exists ? data.GetFileSystemInfos().Select(entry => entry.Name).ToList() : [];
            names.Remove(AppFolders.Backups);
            if (names.Count > 0 && !names.Exists(name => name is "identity" or "cloud.db"))
                throw ForeignFilesIn(data.FullName);
        }

        if (spec.App is null)
            return;

        var applications = folders.Select(folder => new AppFolders(folder));
        var unclaimed = applications.Where(app => !app.IsInstalled).Select(app => app.Program).ToList();
        if (!HoldsApplication(home))
            unclaimed.Add(Path.Combine(home.Folder, AppSpec.SharedFolder));
        if (unclaimed.Find(folder => Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any()) is { } used)
            throw ForeignFilesIn(used);
    }

    /// <summary>Finds the obstacles to <see cref="Delete"/> that stopping the cluster would not remove.</summary>
    /// <exception cref="ClusterException">A node's data may not be the launcher's.</exception>
    public static void RequireOwnData(ClusterHome home)
    {
        foreach (var folder in ProcessFolders(home))
        {
            if (LaunchedIn(folder) is null && File.Exists(Path.Combine(folder, "data", "identity")))
                throw new ClusterException($"Nothing was deleted: the launcher has no record of the data in {folder}. Move it away.");
        }
    }

    /// <summary>
    /// Deletes the data, logs and options, including those of nodes that a smaller <c>up</c> left out. The backups of ActorDist
    /// nodes stay. Nothing may run.
    /// </summary>
    /// <exception cref="ClusterException">A file cannot be deleted, or is in use, or may not be the launcher's.</exception>
    public static void Delete(ClusterHome home)
    {
        try
        {
            // Check all folders before deleting any.
            RequireOwnData(home);
            foreach (var folder in ProcessFolders(home).Where(MayDelete).ToList())
                DeleteProcessFolder(folder);
            var shared = Path.Combine(home.Folder, AppSpec.SharedFolder);
            if (HoldsApplication(home) && Directory.Exists(shared))
                Directory.Delete(shared, recursive: true);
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

    private static bool HoldsApplication(ClusterHome home) => File.Exists(home.SpecFile) && home.Spec.App is not null;

    private static ClusterException ForeignFilesIn(string folder) =>
        new($"{folder} holds files that are not a cluster's. Move them, or pass another --home.");

    private static IEnumerable<string> ProcessFolders(ClusterHome home) =>
        NodeNames.Append(CloudSpec.Name).Append(Dashboard).Select(process => Path.Combine(home.Folder, process));

    private static bool KeepsData(string folder) => Path.GetFileName(folder) is not Dashboard;

    /// <summary>Only a pid file in the launcher's own format marks a folder as the launcher's.</summary>
    private static bool MayDelete(string folder)
    {
        var process = LaunchedIn(folder);
        if (process is { IsAlive: true, Pid: var pid })
            throw new ClusterException($"Nothing was deleted, because process {pid} still uses {folder}. Stop it, and repeat the command.");
        return process is not null;
    }

    private static ProcessIdentity? LaunchedIn(string folder)
    {
        var file = Path.Combine(folder, "pid");
        try
        {
            return File.Exists(file) ? ProcessIdentity.Parse(File.ReadAllText(file)) : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static void DeleteProcessFolder(string folder)
    {
        var data = new DirectoryInfo(Path.Combine(folder, "data"));
        var app = new AppFolders(folder);
        if (data.Exists && KeepsData(folder))
            DeleteData(data, keepsBackups: !app.IsInstalled);
        app.DeleteProgram();
        DeleteFiles(folder, ProcessFiles);
        if (!Directory.EnumerateFileSystemEntries(folder).Any())
            Directory.Delete(folder);
    }

    private static void DeleteData(DirectoryInfo data, bool keepsBackups)
    {
        // The launcher did not make the target of a link.
        if (data.LinkTarget is not null)
        {
            data.Delete();
            return;
        }

        foreach (var subfolder in data.GetDirectories().Where(subfolder => !keepsBackups || subfolder.Name is not AppFolders.Backups))
            subfolder.Delete(recursive: true);
        foreach (var file in data.GetFiles())
            file.Delete();
        if (data.GetFileSystemInfos().Length == 0)
            data.Delete();
    }

    private static void DeleteFiles(string folder, string[] names)
    {
        foreach (var name in names)
            File.Delete(Path.Combine(folder, name));
    }
}
