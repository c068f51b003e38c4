using System.Security.Cryptography;
using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace ActorDist.Lab.Applications;

/// <summary>
/// Lists the files from which a project is built, without running MSBuild: those below its folder, its linked files, and the same for
/// the projects that it references. A path that depends on an MSBuild property is not followed.
/// </summary>
internal static class SourceFiles
{
    private static readonly HashSet<string> Extensions = new(
        [
            ".cs", ".fs", ".vb", ".csproj", ".fsproj", ".vbproj", ".props", ".targets", ".razor", ".cshtml", ".resx", ".proto",
            ".json", ".conf", ".hocon", ".config", ".js", ".css", ".html",
        ],
        StringComparer.OrdinalIgnoreCase);

    private static readonly string[] OutputFolders = ["bin", "obj", "artifacts", "node_modules", "TestResults"];
    private static readonly string[] SharedFiles = ["Directory.Build.props", "Directory.Build.targets", "Directory.Packages.props"];

    public static IReadOnlyList<FileInfo> Of(string project)
    {
        var files = new SortedDictionary<string, FileInfo>(StringComparer.Ordinal);
        var projects = new HashSet<string>(StringComparer.Ordinal);
        Add(project);
        return [.. files.Values];

        void Add(string each)
        {
            if (!File.Exists(each) || !projects.Add(each))
                return;

            var folder = new FileInfo(each).Directory!;
            var linked = Includes(each, "Compile", "EmbeddedResource", "Content", "Protobuf").SelectMany(Matching);
            foreach (var file in Below(folder).Concat(linked).Concat(Above(folder)))
                files[file.FullName] = file;
            foreach (var referenced in Includes(each, "ProjectReference"))
                Add(referenced);
        }
    }

    /// <summary>Changes if a source file is saved, added, removed or renamed.</summary>
    public static string FingerprintOf(string project)
    {
        var lines = Of(project).Select(file => $"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))))[..16];
    }

    private static List<FileInfo> Below(DirectoryInfo folder)
    {
        try
        {
            // A restore writes the lock file, so it would make each first build look outdated.
            var files = folder.EnumerateFiles().Where(file => IsSource(file) && file.Name is not "packages.lock.json");
            var subfolders = folder.EnumerateDirectories().Where(each =>
                !each.Name.StartsWith('.') && each.LinkTarget is null && !OutputFolders.Contains(each.Name, StringComparer.Ordinal));
            return [.. files, .. subfolders.SelectMany(Below)];
        }
        catch (Exception e) when (e is DirectoryNotFoundException or UnauthorizedAccessException)
        {
            // The build cannot read this folder either.
            return [];
        }
    }

    /// <summary>Reading <c>Exists</c> also keeps the file's size and time, so a later deletion cannot fail a read of those.</summary>
    private static bool IsSource(FileInfo file) => Extensions.Contains(file.Extension) && !file.Name.StartsWith('.') && file.Exists;

    private static IEnumerable<FileInfo> Above(DirectoryInfo? folder) => folder is null
        ? []
        : SharedFiles.Select(name => new FileInfo(Path.Combine(folder.FullName, name))).Where(IsSource).Concat(Above(folder.Parent));

    /// <summary>A pattern stands for all sources below the folder in which its first wildcard is.</summary>
    private static IEnumerable<FileInfo> Matching(string pattern)
    {
        var wildcard = pattern.IndexOfAny(['*', '?']);
        if (wildcard >= 0)
            return Below(new DirectoryInfo(Path.GetDirectoryName(pattern[..(wildcard + 1)])!));
        return new FileInfo(pattern) is { Exists: true } file ? [file] : [];
    }

    private static IEnumerable<string> Includes(string project, params string[] items)
    {
        try
        {
            return XDocument.Load(project).Descendants()
                .Where(element => items.Contains(element.Name.LocalName, StringComparer.Ordinal))
                .SelectMany(element => (element.Attribute("Include")?.Value ?? "").Split(';', StringSplitOptions.TrimEntries))
                .Where(path => path.Length > 0 && !path.Contains('(', StringComparison.Ordinal))
                .Select(path => Path.GetFullPath(path.Replace('\\', '/'), Path.GetDirectoryName(project)!));
        }
        catch (Exception e) when (e is XmlException or FileNotFoundException)
        {
            // The file is being edited. It counts as changed, and a build reports the mistake.
            return [];
        }
    }
}
