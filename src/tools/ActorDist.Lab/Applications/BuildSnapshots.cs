using System.Text.Json;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Rewriting;
using ActorDist.Management.Files;

namespace ActorDist.Lab.Applications;

/// <summary>
/// Keeps copies of an application's builds in the cluster's folder. No process runs in one, so it holds only the lab's files. Its name is a
/// hash of those files, so a build that changes nothing gets the same snapshot.
/// </summary>
internal sealed class BuildSnapshots(ClusterHome home)
{
    private const string InputsFile = "inputs.json";

    private readonly string _root = Path.Combine(home.Folder, "app-builds");

    /// <summary>What the build was made from, or null if its snapshot does not say.</summary>
    public static BuildInputs? InputsOf(AppBuild build)
    {
        try
        {
            return JsonSerializer.Deserialize<BuildInputs>(File.ReadAllText(Path.Combine(SnapshotOf(build), InputsFile)));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Copies a fresh build, and returns it with the paths of the copy.</summary>
    public AppBuild Take(AppBuild build, bool keepsStockAkka)
    {
        var program = FileTree.Of(build.Folder);
        var content = FileTree.OfProject(build.Content!);
        content.Remove(AppFile.Name);
        var stamps = program.Concat(content).Select(entry => $"{entry.Key} {FileTree.StampOf(entry.Value.FullName)}");
        var akka = keepsStockAkka ? "stock" : HookClass.Name;
        var folder = Path.Combine(_root, $"snapshot-{BuildInputs.HashOf([.. stamps, JsonSerializer.Serialize(build), akka])}");

        // The list of inputs is written last, so a snapshot without it was interrupted.
        var inputs = Path.Combine(folder, InputsFile);
        if (!File.Exists(inputs))
        {
            PrivatePath.CreateFolder(_root);
            Copy(program, Path.Combine(folder, "program"));
            SnapshotAkka.Prepare(Path.Combine(folder, "program"), keepsStockAkka);
            Copy(content, Path.Combine(folder, "content"));
        }

        AtomicFile.WriteAllText(inputs, JsonSerializer.Serialize(build.Inputs));
        return build with
        {
            Assembly = Path.Combine(folder, "program", Path.GetFileName(build.Assembly)),
            Content = Path.Combine(folder, "content"),
            Inputs = null,
        };
    }

    /// <summary>The folders named build-* stay. Nodes of 0.1.1930 ran in those, and may have left data there.</summary>
    public void DeleteExcept(IEnumerable<AppBuild> used)
    {
        if (!Directory.Exists(_root))
            return;

        foreach (var snapshot in Directory.GetDirectories(_root, "snapshot-*").Except(used.Select(SnapshotOf), StringComparer.Ordinal))
        {
            File.Delete(Path.Combine(snapshot, InputsFile));
            Directory.Delete(snapshot, recursive: true);
        }
    }

    private static string SnapshotOf(AppBuild build) => Path.GetDirectoryName(build.Folder)!;

    private static void Copy(SortedDictionary<string, FileSystemInfo> entries, string folder)
    {
        Directory.CreateDirectory(folder);
        foreach (var (name, entry) in entries)
        {
            if (entry is FileInfo file)
                file.CopyTo(Path.Combine(folder, name), overwrite: true);
            else
                Directory.CreateDirectory(Path.Combine(folder, name));
        }
    }
}
