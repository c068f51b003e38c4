using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using ActorDist.Harness.Applications;
using ActorDist.Simulation.Isolation;

namespace ActorDist.AppTest.Simulation;

/// <summary>Prepares the copy of an application's build from which simulations run. The build itself is only read.</summary>
internal static class SimulatedBuild
{
    /// <summary>Returns the program in the copy, in which each machine has its own static fields.</summary>
    public static string Prepare(AppBuild build)
    {
        var program = BuildCopy.Prepare(build.Assembly);
        var links = new DirectoryInfo(Path.GetDirectoryName(program)!).GetFiles("*.dll").Where(file => file.LinkTarget is not null);
        foreach (var link in links)
            PreferPrecompiled(link);
        return program;
    }

    /// <summary>Says which assemblies could not be rewritten.</summary>
    public static IEnumerable<string> WarningsFor(string program) =>
        Directory.GetFiles(Path.GetDirectoryName(program)!, $"*{BuildCopy.WarningSuffix}").Select(File.ReadAllText);

    /// <summary>The lab may have the very same package assembly with machine code added, which saves the JIT several seconds.</summary>
    private static void PreferPrecompiled(FileInfo link)
    {
        var own = Path.Combine(AppContext.BaseDirectory, link.Name);
        if (!File.Exists(own) || IdentityOf(own) is not { } identity || identity != IdentityOf(link.FullName))
            return;

        // Replace it in one step, because another test of the same build may be running.
        var replacement = $"{link.FullName}.{Guid.NewGuid():N}";
        File.CreateSymbolicLink(replacement, own);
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
