using System.Reflection;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Isolation;

/// <summary>The files beside a program. A machine may write to them, so it sees its own copy.</summary>
internal static class Content
{
    private static readonly string[] ProjectFiles = ["appsettings*.json", "*.conf", "*.hocon", "wwwroot"];

    /// <summary>The folder that this process runs from.</summary>
    public static string Build { get; set; } = "";

    /// <summary>The original build output that this process's folder was copied from. Tests locate their sources relative to it.</summary>
    public static string? Original { get; set; }

    public static bool IsResult(string name) => name is "TestResults";

    /// <summary>Copies a build output, but only links to its code.</summary>
    public static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var entry in new DirectoryInfo(from).GetFileSystemInfos().Where(each => !IsResult(each.Name)))
        {
            var target = Path.Combine(to, entry.Name);
            if (to.StartsWith($"{entry.FullName}/", StringComparison.Ordinal))
                continue;
            if (entry.Extension is ".dll" or ".pdb" or ".so" || entry.Name is "runtimes" or ".playwright")
                File.CreateSymbolicLink(target, entry.FullName);
            else if (entry is FileInfo file)
                file.CopyTo(target);
            else
                Copy(entry.FullName, target);
        }
    }

    /// <summary>Adds a program's own files. In the tests' build output, those of several programs overwrite each other.</summary>
    public static void Overlay(SimulatedProgram program, string folder)
    {
        var note = Path.Combine(Build, Path.GetFileName(program.Assembly.Location) + BuildCopy.ProjectSuffix);
        if (program.ContentRoot is { } root)
            Overlay(Directory.GetFileSystemEntries(Path.GetFullPath(root, Original ?? Build)), folder);
        else if (File.Exists(note))
            Overlay(ProjectFiles.SelectMany(pattern => Directory.GetFileSystemEntries(File.ReadAllText(note), pattern)), folder);
    }

    [Hook("System.AppContext::get_BaseDirectory")]
    public static string BaseDirectory() => $"{Machine.Current.Folder ?? Original ?? Build}/";

    [Hook("System.Reflection.RuntimeAssembly::get_Location")]
    public static string Location(Assembly assembly)
    {
        Hooks.Enable(false);
        var file = assembly.Location;
        Hooks.Enable(true);
        return Original is not null && Path.Combine(BaseDirectory(), Path.GetFileName(file)) is var own && File.Exists(own) ? own : file;
    }

    /// <summary>SQLite would resolve a relative path against the real working directory, which all machines share.</summary>
    [Hook("System.AppDomain::GetData")]
    public static object? Data(AppDomain domain, string name) => AppContext.GetData(name) ?? (name is "DataDirectory" ? Machine.Current.Folder : null);

    private static void Overlay(IEnumerable<string> entries, string folder)
    {
        foreach (var entry in entries.Where(each => Path.GetFileName(each) is not ("bin" or "obj")))
        {
            var target = Path.Combine(Directory.CreateDirectory(folder).FullName, Path.GetFileName(entry));
            // Do not write through a link into the original build output.
            if (new FileInfo(target).LinkTarget is not null)
                continue;
            if (File.Exists(entry))
                File.Copy(entry, target, overwrite: true);
            else
                Overlay(Directory.GetFileSystemEntries(entry), target);
        }
    }
}
