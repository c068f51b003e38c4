using System.Runtime.InteropServices;
using ActorDist.Lab.Rewriting.AkkaBindings;
using Mono.Cecil;

namespace ActorDist.Lab.Rewriting;

/// <summary>Makes copies of Akka's assemblies that report their messages to the lab's agent.</summary>
internal static class AkkaRewriter
{
    private const string Core = "Akka.dll";

    private static readonly Dictionary<string, Action<HookWeaver>> Sites = new(StringComparer.Ordinal)
    {
        [Core] = HookSites.InCore,
        ["Akka.Remote.dll"] = HookSites.InRemote,
        ["Akka.Persistence.dll"] = HookSites.InPersistence,
    };

    /// <summary>The names of the build's files that need rewriting.</summary>
    public static IReadOnlyList<string> FilesIn(string buildFolder) =>
        File.Exists(Path.Combine(buildFolder, Core)) ? [.. Sites.Keys.Where(file => File.Exists(Path.Combine(buildFolder, file)))] : [];

    /// <summary>Writes the rewritten form of <see cref="FilesIn"/> to the target folder, and no other file.</summary>
    /// <exception cref="NotSupportedException">A hook does not fit this version of Akka. Nothing was written.</exception>
    public static void Rewrite(string buildFolder, string targetFolder)
    {
        var images = ImagesOf(buildFolder);
        Directory.CreateDirectory(targetFolder);
        foreach (var (file, image) in images)
            File.WriteAllBytes(Path.Combine(targetFolder, file), image);
    }

    private static Dictionary<string, byte[]> ImagesOf(string buildFolder)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(buildFolder);
        resolver.AddSearchDirectory(RuntimeEnvironment.GetRuntimeDirectory());
        var images = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        TypeDefinition? hooks = null;
        foreach (var file in FilesIn(buildFolder))
        {
            try
            {
                var options = new ReaderParameters { AssemblyResolver = resolver };
                var module = ModuleDefinition.ReadModule(new MemoryStream(File.ReadAllBytes(Path.Combine(buildFolder, file))), options);
                hooks ??= HookWeaver.AddHookClass(module);
                Sites[file](new HookWeaver(module, hooks));
                images[file] = ImageOf(module);
            }
            catch (Exception e) when (e is NotSupportedException or BadImageFormatException or AssemblyResolutionException)
            {
                throw new NotSupportedException($"{file} cannot be rewritten. {e.Message}", e);
            }
        }

        return images;
    }

    /// <summary>A precompiled assembly loses its machine code, which lacks the hooks.</summary>
    private static byte[] ImageOf(ModuleDefinition module)
    {
        module.Attributes = ModuleAttributes.ILOnly;
        module.Architecture = TargetArchitecture.I386;
        using var image = new MemoryStream();
        module.Write(image);
        return image.ToArray();
    }
}
