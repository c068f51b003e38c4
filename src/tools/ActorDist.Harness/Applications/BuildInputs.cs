using System.Security.Cryptography;
using System.Text;

namespace ActorDist.Harness.Applications;

/// <summary>What MSBuild read for one build, so that a later edit can be noticed without running it again.</summary>
/// <param name="Files">The projects, their imports and their items.</param>
/// <param name="Folders">The folders in which a new file may become an item.</param>
/// <param name="Fingerprint">Identifies the state of both at the build.</param>
internal sealed record BuildInputs(IReadOnlyList<string> Files, IReadOnlyList<string> Folders, string Fingerprint)
{
    public static string HashOf(IEnumerable<string> lines) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))))[..16];

    public bool HaveChanged() => !string.Equals(Fingerprint, CurrentFingerprint(), StringComparison.Ordinal);

    public string CurrentFingerprint()
    {
        var extensions = Files.Select(file => Path.GetExtension(file)).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var names = Folders.SelectMany(folder => NamesIn(folder, extensions)).Order(StringComparer.Ordinal);
        return HashOf(Files.Select(FileTree.StampOf).Concat(names));
    }

    /// <summary>Only the kinds of file that the build has read count, so an editor's backup does not.</summary>
    private static List<string> NamesIn(string folder, HashSet<string> extensions)
    {
        try
        {
            var own = new DirectoryInfo(folder);
            var files = own.EnumerateFiles().Where(file => extensions.Contains(file.Extension) && !IsIgnored(file.Name));
            var subfolders = own.EnumerateDirectories().Where(subfolder => !FileTree.IsGenerated(subfolder));
            return [.. files.Concat<FileSystemInfo>(subfolders).Select(entry => entry.FullName)];
        }
        catch (DirectoryNotFoundException)
        {
            // Its parent's list shows the deletion.
            return [];
        }
    }

    /// <summary>A restore writes the lock file. Of <c>actordist.json</c>, only the arguments and variables belong to a build.</summary>
    public static bool IsIgnored(string name) => name.StartsWith('.') || name is "packages.lock.json" or "actordist.json";
}
