using System.Formats.Tar;
using ActorDist.Testbed.Processes;
using CliWrap;

namespace ActorDist.AppTest.Processes;

/// <summary>Finds the earlier version of a project, in a folder or in its git history.</summary>
internal static class OldSources
{
    /// <summary>Returns the earlier project file. It changes nothing in the user's repository.</summary>
    /// <param name="project">The current project file.</param>
    /// <param name="reference">A folder that has the project at any depth, or a git revision.</param>
    /// <param name="scratch">A folder outside any project, for the files of a revision.</param>
    /// <param name="cancellation">Ends git.</param>
    /// <exception cref="ClusterException">The reference is neither, or lacks the project.</exception>
    public static async Task<string> FindAsync(string project, string reference, string scratch, CancellationToken cancellation)
    {
        var name = Path.GetFileName(project);
        if (Directory.Exists(reference))
            return OnlyIn(Path.GetFullPath(reference), project);

        var folder = Path.GetDirectoryName(project)!;
        var root = await GitAsync(folder, ["rev-parse", "--show-toplevel"], cancellation)
            ?? throw new ClusterException($"'{reference}' is no folder, and {name} is not in a git repository.");
        var commit = await GitAsync(folder, ["rev-parse", "--verify", "--end-of-options", $"{reference}^{{commit}}"], cancellation)
            ?? throw new ClusterException($"'{reference}' is neither a folder nor a revision in {root}. A shallow clone may lack it.");

        var sources = Path.Combine(scratch, commit);
        if (!Directory.Exists(sources))
        {
            var archive = $"{sources}.tar";
            Directory.CreateDirectory(sources);
            _ = await GitAsync(root, ["archive", "--output", archive, commit], cancellation)
                ?? throw new ClusterException($"git could not export '{reference}' from {root}.");
            await TarFile.ExtractToDirectoryAsync(archive, sources, overwriteFiles: false, cancellation);
        }

        var prefix = await GitAsync(folder, ["rev-parse", "--show-prefix"], cancellation);
        var samePlace = Path.Combine(sources, prefix!, name);
        return File.Exists(samePlace) ? samePlace : OnlyIn(sources, project);
    }

    private static string OnlyIn(string folder, string project)
    {
        var name = Path.GetFileName(project);
        var found = Directory.GetFiles(folder, name);
        if (found.Length == 0)
            found = Directory.GetFiles(folder, name, SearchOption.AllDirectories);
        if (found is not [var only])
            throw new ClusterException($"The earlier version in {folder} has {found.Length} files named {name}. It must have one.");
        if (string.Equals(only, project, StringComparison.Ordinal))
            throw new ClusterException($"--upgrade-from names the current {name}. Pass a git revision, or a copy of an earlier version.");
        return only;
    }

    /// <summary>Null if the command fails.</summary>
    private static async Task<string?> GitAsync(string folder, string[] arguments, CancellationToken cancellation)
    {
        var result = await Tool.ResultOfAsync(Cli.Wrap("git").WithArguments(arguments).WithWorkingDirectory(folder), cancellation);
        return result.IsSuccess ? result.StandardOutput.Trim() : null;
    }
}
