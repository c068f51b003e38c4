using System.IO.Compression;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Asks MSBuild which files a build reads. Items come from a target that the lab adds, and imports from the binary log.</summary>
/// <param name="scratch">An empty folder for the answers.</param>
internal sealed class InputSurvey(string scratch)
{
    private static readonly string Targets = Path.Combine(AppContext.BaseDirectory, "ListInputs.targets");

    private readonly DateTime _began = DateTime.UtcNow;

    /// <summary>To be added to <c>dotnet build</c>.</summary>
    public IEnumerable<string> Options =>
    [
        $"-p:CustomAfterMicrosoftCSharpTargets={Targets}",
        $"-p:CustomAfterMicrosoftVisualBasicTargets={Targets}",
        $"-p:CustomAfterFSharpTargets={Targets}",
        $"-p:ActorDistInputsFolder={scratch}",
        $"-bl:LogFile={Path.Combine(scratch, "build.binlog")};ProjectImports=ZipFile",
    ];

    /// <summary>Call it after the build.</summary>
    public BuildInputs Read(string project)
    {
        var lines = Directory.GetFiles(scratch, "*.inputs").SelectMany(File.ReadLines).Select(line => line.Split(' ', 2))
            .ToLookup(parts => parts[0], parts => parts[1], StringComparer.Ordinal);
        string[] foreign = [.. lines["generated"], DetachedProcess.RuntimeRoot, Targets];
        var items = lines["item"].Where(IsOwn).ToList();
        var files = items.Concat(Imports().Where(IsOwn)).Append(LaunchProfile.FileOf(project));
        var folders = lines["project"].SelectMany(FoldersOf).Concat(items.Select(item => Path.GetDirectoryName(item)!));
        var inputs = new BuildInputs(Sorted(files), Sorted(folders), Fingerprint: "");

        // The compiler may have missed a source that was saved during the build, so that build counts as outdated.
        var sources = items.Where(item => Path.GetExtension(item) is ".cs" or ".fs" or ".vb");
        var wasEdited = sources.Select(File.GetLastWriteTimeUtc).Any(time => time > _began && time <= DateTime.UtcNow);
        return wasEdited ? inputs : inputs with { Fingerprint = inputs.CurrentFingerprint() };

        bool IsOwn(string file) => !BuildInputs.IsIgnored(Path.GetFileName(file))
            && !Array.Exists(foreign, folder => file.StartsWith(folder, StringComparison.Ordinal));
    }

    private static IEnumerable<string> FoldersOf(string project) =>
        FileTree.OfProject(project).Values.OfType<DirectoryInfo>().Select(folder => folder.FullName).Append(project);

    private static string[] Sorted(IEnumerable<string> paths) => [.. paths.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    /// <summary>The archive names each file by its full path, without the first slash or the colon of a drive.</summary>
    private List<string> Imports()
    {
        using var archive = ZipFile.OpenRead(Path.Combine(scratch, "build.ProjectImports.zip"));
        var names = archive.Entries.Select(entry => entry.FullName.Replace('\\', '/').TrimStart('/'));
        return [.. names.Select(name => Path.GetFullPath(OperatingSystem.IsWindows() ? name.Insert(1, ":") : $"/{name}"))];
    }
}
