using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using ActorDist.Harness.Applications;
using ActorDist.Lab.Rewriting;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Runtime;

namespace ActorDist.AppTest.Simulation;

/// <summary>Prepares the copy of an application's build from which simulations run. The build itself is only read.</summary>
internal static class SimulatedBuild
{
    /// <summary>Returns the program in the copy, in which each machine has its own static fields.</summary>
    public static string Prepare(AppBuild build, bool keepsStockAkka)
    {
        var program = BuildCopy.Prepare(build.Assembly);
        var rewritten = keepsStockAkka ? null : RewriteAkka(build.Folder);
        var assemblies = new DirectoryInfo(Path.GetDirectoryName(program)!).GetFiles("*.dll");
        foreach (var link in assemblies.Where(file => file.LinkTarget is not null))
            Redirect(link, ChooseFile(link.Name, build.Folder, rewritten));
        return program;
    }

    /// <summary>Says which assemblies could not be rewritten.</summary>
    public static IEnumerable<string> WarningsFor(string program) =>
        Directory.GetFiles(Path.GetDirectoryName(program)!, $"*{BuildCopy.WarningSuffix}").Select(File.ReadAllText);

    /// <summary>Returns the folder of the files that record messages, or null if the hooks do not fit.</summary>
    private static string? RewriteAkka(string build)
    {
        var identities = AkkaRewriter.FilesIn(build).Select(file => IdentityOf(Path.Combine(build, file)));
        var key = Scratch.Hash($"{typeof(AkkaRewriter).Module.ModuleVersionId} {string.Join(' ', identities)}");
        var folder = Path.Combine(Directory.CreateDirectory(Path.Combine(Scratch.Root, "akka")).FullName, key);
        try
        {
            Scratch.Ensure(folder, staging => AkkaRewriter.Rewrite(build, staging));
            return folder;
        }
        catch (NotSupportedException e)
        {
            Console.Error.WriteLine($"note: the lab's hooks do not fit this Akka, so a report shows no messages. {e.Message}");
            return null;
        }
    }

    /// <summary>The lab may have the very same package assembly with machine code added, which saves the JIT several seconds.</summary>
    private static string ChooseFile(string name, string build, string? rewritten)
    {
        if (rewritten is not null && File.Exists(Path.Combine(rewritten, name)))
            return Path.Combine(rewritten, name);

        var original = Path.Combine(build, name);
        var own = Path.Combine(AppContext.BaseDirectory, name);
        return File.Exists(own) && IdentityOf(own) is { } identity && identity == IdentityOf(original) ? own : original;
    }

    /// <summary>It takes one step, because another test of the same build may be running.</summary>
    private static void Redirect(FileInfo link, string target)
    {
        if (string.Equals(link.LinkTarget, target, StringComparison.Ordinal))
            return;

        var replacement = $"{link.FullName}.{Guid.NewGuid():N}";
        File.CreateSymbolicLink(replacement, target);
        File.Move(replacement, link.FullName, overwrite: true);
    }

    private static Guid? IdentityOf(string file)
    {
        using var image = new PEReader(File.OpenRead(file));
        if (!image.HasMetadata)
            return null;

        var metadata = image.GetMetadataReader();
        return metadata.GetGuid(metadata.GetModuleDefinition().Mvid);
    }
}
