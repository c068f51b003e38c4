using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>The compiler cannot check a binding by name, so each project keeps them in one folder to review at an Akka upgrade.</summary>
public sealed partial class AkkaBindingsSpec
{
    private static readonly string Sources = Path.GetFullPath("../../../../src", AppContext.BaseDirectory);

    [GeneratedRegex(
        @"UnsafeAccessor|BindingFlags\.NonPublic|AkkaInternals\.\w+<|Akka\.Actor\.Internal|/system/|/singleton/coordinator"
        + @"|GetRuntime(?:Field|Method|Propert)|\.Declared(?:Fields|Methods|Properties|Members)|DummyClassForStringSources"
        + @"|GetType\(\)\.(?:Full)?Name(?: is| switch| [=!]=|, ""|\.Equals|\.Contains|\.\w+sWith)",
        RegexOptions.None,
        10_000)]
    private static partial Regex PrivateAccess { get; }

    [GeneratedRegex(@"(?<=GetType\(\$?"")Akka\.[^""]+|Akka\.[\w.+{}]+, Akka[\w.]*(?=\\?"")", RegexOptions.None, 10_000)]
    private static partial Regex TypeName { get; }

    [GeneratedRegex(@"^(?!\s*//).*\bAkka", RegexOptions.Multiline, 10_000)]
    private static partial Regex UsesAkka { get; }

    [Fact]
    public void Only_the_AkkaBindings_folders_bind_Akkas_internals()
    {
        var files = Directory.EnumerateFiles(Sources, "*.cs", SearchOption.AllDirectories)
            .ToLookup(file => Path.GetFileName(Path.GetDirectoryName(file)) is "AkkaBindings");

        // The search must recognise every known binding, or it would miss a new one too.
        Assert.NotEmpty(files[true]);
        Assert.All(files[true], file => Assert.NotEmpty(BindingsIn(file)));
        var misplaced = files[false].SelectMany(file => BindingsIn(file).Select(binding => $"{file}: {binding}")).ToList();
        Assert.True(misplaced.Count == 0, $"Move these to AkkaBindings, and check them at start-up:\n{string.Join('\n', misplaced)}");
    }

    private static IEnumerable<string> BindingsIn(string file)
    {
        var text = File.ReadAllText(file);
        var internalTypes = TypeName.Matches(text).Where(name => Type.GetType(name.Value) is not { IsVisible: true });
        var usesAkka = UsesAkka.IsMatch(text) || Path.GetRelativePath(Sources, file).Split(Path.DirectorySeparatorChar)[0]
            is "ActorDist.Cluster" or "ActorDist.Management" or "ActorDist.Autoscale" or "ActorDist.Faults";
        return usesAkka ? PrivateAccess.Matches(text).Concat(internalTypes).Select(match => match.Value) : [];
    }
}
