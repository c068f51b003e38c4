using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>Lists the files and folders of a project or of its output.</summary>
internal static class FileTree
{
    private const int MaxEntries = 100_000;
    private const long MaxBytes = 2L << 30;

    private static readonly string[] OutputFolders = ["bin", "obj", "artifacts", "TestResults"];

    /// <summary>Everything below a folder, by relative path. Links are followed.</summary>
    /// <exception cref="ClusterException">The folder is too large.</exception>
    public static SortedDictionary<string, FileSystemInfo> Of(string root) => List(root, isSkipped: _ => false);

    /// <summary>The same, without build output, npm packages and hidden folders such as the cluster's own.</summary>
    public static SortedDictionary<string, FileSystemInfo> OfProject(string root) => List(root, IsGenerated);

    public static bool IsGenerated(DirectoryInfo folder)
    {
        if (folder.Name.StartsWith('.') || folder.Name is "node_modules")
            return true;
        return OutputFolders.Contains(folder.Name, StringComparer.Ordinal) && folder.Parent!.EnumerateFiles("*.*proj").Any();
    }

    /// <summary>Changes if the file is written, created or deleted. A copy has the stamp of its original.</summary>
    public static string StampOf(string path) => Resolve(new FileInfo(path)) is FileInfo { Exists: true } file
        ? $"{file.Length} {file.LastWriteTimeUtc.Ticks}"
        : "";

    private static FileSystemInfo Resolve(FileSystemInfo entry) =>
        entry.Exists && entry.LinkTarget is not null ? entry.ResolveLinkTarget(returnFinalTarget: true)! : entry;

    private static SortedDictionary<string, FileSystemInfo> List(string root, Predicate<DirectoryInfo> isSkipped)
    {
        var entries = new SortedDictionary<string, FileSystemInfo>(StringComparer.Ordinal);
        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = true };
        var bytes = 0L;
        Add(new DirectoryInfo(root), "", ancestors: []);
        return entries;

        void Add(DirectoryInfo folder, string prefix, string[] ancestors)
        {
            // A link may lead back to a folder that is being listed.
            var own = Path.TrimEndingDirectorySeparator(folder.FullName) + Path.DirectorySeparatorChar;
            if (Array.Exists(ancestors, ancestor => ancestor.StartsWith(own, StringComparison.Ordinal)))
                return;

            foreach (var found in folder.EnumerateFileSystemInfos("*", options))
            {
                var entry = Resolve(found);
                if (!entry.Exists || (found is DirectoryInfo candidate && isSkipped(candidate)))
                    continue;

                entries[prefix + found.Name] = entry;
                bytes += (entry as FileInfo)?.Length ?? 0;
                if (entries.Count > MaxEntries || bytes > MaxBytes)
                {
                    throw new ClusterException($"{root} has over {MaxEntries} files or {MaxBytes >> 30} GiB, and each node would get a "
                        + $"copy. The limit was reached in {folder.FullName}. Move the bulk into a folder whose name starts with a dot.");
                }

                if (entry is DirectoryInfo subfolder)
                    Add(subfolder, $"{prefix}{found.Name}/", [.. ancestors, own]);
            }
        }
    }
}
