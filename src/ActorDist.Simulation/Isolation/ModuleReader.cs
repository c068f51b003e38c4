using System.Runtime.InteropServices;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorDist.Simulation.Isolation;

/// <summary>Opens an assembly of the build output for rewriting.</summary>
internal static class ModuleReader
{
    public static DefaultAssemblyResolver ResolverFor(string file)
    {
        var resolver = new DefaultAssemblyResolver();
        var frameworks = Directory.GetDirectories(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../.."))
            .SelectMany(framework => Directory.GetDirectories(framework, $"{Environment.Version.Major}.*"));
        foreach (var folder in frameworks.Prepend(Path.GetDirectoryName(file)))
            resolver.AddSearchDirectory(folder);
        return resolver;
    }

    /// <summary>The module loses its precompiled code, if it has any.</summary>
    public static ModuleDefinition Read(string file, IAssemblyResolver resolver)
    {
        var module = ModuleDefinition.ReadModule(file, new ReaderParameters
        {
            AssemblyResolver = resolver,
            InMemory = true,
            SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
            ThrowIfSymbolsAreNotMatching = false,
        });
        (module.Attributes, module.Architecture) = (ModuleAttributes.ILOnly, TargetArchitecture.I386);
        return module;
    }
}
