using System.Reflection.PortableExecutable;
using System.Text.Json;
using ActorDist.Simulation.Runtime;
using Mono.Cecil;

namespace ActorDist.Simulation.Isolation;

/// <summary>A cached copy of the tests' build output, with rewritten assemblies. Simulations run from it.</summary>
internal static class BuildCopy
{
    /// <summary>A file beside a program that names its project folder.</summary>
    public const string ProjectSuffix = ".project";

    /// <summary>A file beside an assembly that could not be rewritten.</summary>
    public const string WarningSuffix = ".warning";

    private const int KeptCopies = 2;

    /// <summary>Packages whose objects pass between the test and the nodes, or that wrap a native library. Their statics are shared.</summary>
    private static readonly string[] Infrastructure =
    [
        "Akka", "DotNetty", "FSharp.Core", "Google.Protobuf", "LightningDB", "Microsoft.ApplicationInsights", "Microsoft.CodeAnalysis",
        "Microsoft.Extensions", "Microsoft.Testing", "Microsoft.TestPlatform", "Microsoft.VisualStudio", "Microsoft.Win32", "Mono.Cecil",
        "MSTest", "Newtonsoft.Json", "nunit", "NUnit3", "RocksDbSharp", "SQLitePCLRaw", "System", "testcentric", "testhost", "xunit",
    ];

    /// <summary>Returns the path of the test assembly in the copy.</summary>
    public static string Prepare(string tests)
    {
        var output = Path.GetDirectoryName(tests)!;
        var copies = Directory.CreateDirectory(Path.Combine(Scratch.Root, "builds", Scratch.NameOf(tests))).FullName;
        var rewriter = Scratch.Hash($"{typeof(BuildCopy).Module.ModuleVersionId}");
        var files = Directory.GetFiles(output, "*", SearchOption.AllDirectories)
            .Where(file => !Content.IsResult(Path.GetRelativePath(output, file).Split('/')[0])).Order(StringComparer.Ordinal);
        var copy = Path.Combine(copies, $"{rewriter}-{Scratch.Hash(string.Join('\n', files.Select(file => $"{file} {Written(file)}")))}");
        Scratch.Ensure(copy, staging =>
        {
            var earlier = Directory.GetDirectories(copies).Where(each => each.Length == copy.Length)
                .OrderByDescending(Directory.GetLastWriteTimeUtc).ToList();
            Create(tests, staging, earlier.Find(each => each.Contains(rewriter, StringComparison.Ordinal)));
            // Keep the newest copies, which another test run may still be using.
            foreach (var old in earlier.Skip(KeptCopies))
                Directory.Delete(old, recursive: true);
        });
        return Path.Combine(copy, Path.GetFileName(tests));
    }

    private static long Written(string file) => File.GetLastWriteTimeUtc(file).Ticks;

    private static void Create(string tests, string copy, string? earlier)
    {
        var output = Path.GetDirectoryName(tests)!;
        Content.Copy(output, copy);
        using var dependencies = JsonDocument.Parse(File.ReadAllText(Path.ChangeExtension(tests, ".deps.json")));
        var projects = dependencies.RootElement.GetProperty("libraries").EnumerateObject()
            .Where(library => library.Value.GetProperty("type").ValueEquals("project")).Select(library => library.Name.Split('/')[0]).ToList();
        Parallel.ForEach(Directory.GetFiles(output, "*.dll").Where(file => HasOwnStatics(file, projects)), file =>
        {
            var (name, target) = (Path.GetFileName(file), Path.Combine(copy, Path.GetFileName(file)));
            // Remove the symbolic links first, so that rewriting does not modify the original build output.
            File.Delete(target);
            File.Delete(Path.ChangeExtension(target, ".pdb"));
            var isPackage = !projects.Contains(name[..^4]) && !File.Exists(Path.ChangeExtension(file, ".pdb"));
            if (isPackage && earlier is not null && Written(Path.Combine(earlier, name)) == Written(file))
                File.Copy(Path.Combine(earlier, name), target);
            else
                Rewrite(file, target, isPackage);
        });
        InterceptionRewriter.RewriteAll(output, copy);
    }

    private static bool HasOwnStatics(string file, List<string> projects)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        if (!projects.Contains(name) && Infrastructure.Any(each => $"{name}.".StartsWith($"{each}.", StringComparison.OrdinalIgnoreCase)))
            return false;
        using var image = new PEReader(File.OpenRead(file));
        return image.PEHeaders.CorHeader is { } header
            && (header.EntryPointTokenOrRelativeVirtualAddress != 0 || !name.StartsWith("ActorDist.", StringComparison.Ordinal));
    }

    private static void Rewrite(string file, string target, bool isPackage)
    {
        try
        {
            var folder = Path.GetDirectoryName(StaticsRewriter.Rewrite(file, target, isPackage ? null : StringHashRewriter.Rewrite));
            while (Directory.Exists(folder) && Directory.GetFiles(folder, "*.??proj").Length == 0)
                folder = Path.GetDirectoryName(folder);
            if (Directory.Exists(folder))
                File.WriteAllText(target + ProjectSuffix, folder);
            File.SetLastWriteTimeUtc(target, File.GetLastWriteTimeUtc(file));
        }
        catch (Exception e) when (e is AssemblyResolutionException or ResolutionException)
        {
            File.WriteAllBytes(target, File.ReadAllBytes(file));
            File.WriteAllText(target + WarningSuffix, $"All machines share the static fields of {Path.GetFileName(file)}: {e.Message}");
        }
    }
}
