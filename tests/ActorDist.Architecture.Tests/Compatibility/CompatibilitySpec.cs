using ActorDist.Node;
using ActorDist.Testing.Release;
using ActorDist.Tools;
using Mono.Cecil;
using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>
/// Everything that the last release's user docs show still exists, except for the <see cref="IntendedChanges"/>. The folder Released
/// lists it. At a release, run this with ACTORDIST_RECORD_RELEASE=1 to record that folder again.
/// </summary>
public sealed class CompatibilitySpec
{
    internal static readonly string Released =
        Path.GetFullPath("../../../../tests/ActorDist.Architecture.Tests/Compatibility/Released", AppContext.BaseDirectory);

    /// <summary>The simulator writes calls of these into the user's assemblies.</summary>
    private static readonly string[] CalledByGeneratedCode =
    [
        "ActorDist.Simulation.Isolation.Statics", "ActorDist.Simulation.Isolation.Interception",
        "ActorDist.Simulation.Isolation.StringHashes",
    ];

    /// <summary>The snapshots count too, so that a package cannot disappear unnoticed.</summary>
    public static TheoryData<string> Assemblies =>
    [
        .. Directory.GetFiles(Released, "api-*.txt").Select(file => Path.GetFileNameWithoutExtension(file)["api-".Length..])
            .Union(Libraries, StringComparer.Ordinal),
    ];

    /// <summary>Users run the tools, and do not compile against them.</summary>
    private static IEnumerable<string> Libraries =>
        PackedProject.All.Where(project => project.IsLibrary).Select(project => project.AssemblyName);

    private static bool IsRecording => Environment.GetEnvironmentVariable("ACTORDIST_RECORD_RELEASE") is "1";

    [Theory]
    [MemberData(nameof(Assemblies))]
    public void The_released_api_is_intact(string assembly)
    {
        Assert.Contains(assembly, Libraries, StringComparer.Ordinal);
        using var module = Read(assembly);
        var api = PublicApi.Of(module);

        // Today's docs decide only what the next release promises. Deleting a page does not free the types that it showed.
        Compare($"api-{assembly}.txt", api);
        if (IsRecording)
            Record($"api-{assembly}.txt", api.Only(DocumentedToday()));
    }

    [Theory]
    [MemberData(nameof(Assemblies))]
    public void A_type_is_public_only_if_it_is_documented_or_released(string assembly)
    {
        using var module = Read(assembly);
        var released = File.ReadLines(Path.Combine(Released, $"api-{assembly}.txt"));

        var exposed = module.Types.Where(type => type.IsPublic).Select(type => type.FullName);

        Assert.Empty(exposed.Except([.. released, .. DocumentedToday(), .. CalledByGeneratedCode], StringComparer.Ordinal));
    }

    [Fact]
    public void The_libraries_accept_the_released_dependency_versions() =>
        Check("dependencies.txt", DependencyBounds.OfLibraries(), DependencyBounds.StillAccept);

    [Theory]
    [InlineData("Akka [1.5.73, 1.6.0)", true)]
    [InlineData("Akka [1.5.9, )", true)]
    [InlineData("Other [9.0.0, )", true)]
    [InlineData("Akka [1.5.100, 1.6.0)", false)]
    [InlineData("Akka [1.5.73, 1.5.80)", false)]
    public void A_version_range_may_widen_but_not_narrow(string now, bool isCompatible) => Assert.Equal(
        isCompatible, DependencyBounds.StillAccept("Akka [1.5.73, 1.6.0)", new HashSet<string>([now], StringComparer.Ordinal)));

    [Fact]
    public void The_released_pbm_commands_are_intact() => Check("commands-pbm.txt", ProgramSurfaces.Pbm());

    [Fact]
    public void The_released_lab_commands_are_intact() => Check("commands-lab.txt", ProgramSurfaces.Commands("lab", AllCommands.Create()));

    [Fact]
    public void The_released_node_commands_are_intact() =>
        Check("commands-actordist.txt", ProgramSurfaces.Commands("actordist", NodeCommand.Create((_, _) => Task.FromResult(0))));

    [Fact]
    public async Task The_released_routes_are_intact() => Check("routes.txt", await ProgramSurfaces.RoutesAsync());

    [Fact]
    public void The_released_settings_are_intact() => Check("settings.txt", ProgramSurfaces.Settings());

    [Fact]
    public void Incompatible_changes_are_reported_and_additions_are_not()
    {
        static MethodDefinition Added(TypeDefinition type, MethodAttributes kind) =>
            new("Added", MethodAttributes.Public | MethodAttributes.Virtual | MethodAttributes.NewSlot | kind, type.Module.TypeSystem.Void);
        static MethodDefinition Constructor(TypeDefinition type) => type.Methods.First(method => method.IsConstructor && method.IsPublic);

        Assert.Empty(Breaks("Palettes.ILogThreshold", type => type.Methods.Add(Added(type, MethodAttributes.HideBySig))));
        Assert.Single(Breaks("Palettes.ILogThreshold", type => type.Methods.Add(Added(type, MethodAttributes.Abstract))));
        Assert.Single(Breaks("ActorDist.Client", "ActorDist.Client.Reach", type => type.Fields[^1].Constant = 99));
        Assert.Single(Breaks("CommandPalette", type => type.IsNotPublic = true));
        Assert.Single(Breaks("CommandPalette", type => Constructor(type).Parameters[0].Name = "renamed"));
        Assert.Single(Breaks("CommandPalette", type => Constructor(type).Parameters.Add(new("more", ParameterAttributes.Optional, type))));
        Assert.Single(Breaks("CommandResponse", type => Constructor(type).Parameters[1].IsOptional = false));
        Assert.NotEmpty(Breaks("CommandResponse", type => type.IsSealed = true));
    }

    private static string[] Breaks(string type, Action<TypeDefinition> change) =>
        Breaks("ActorDist.Management", $"ActorDist.Cluster.Commands.{type}", change);

    private static string[] Breaks(string assembly, string type, Action<TypeDefinition> change)
    {
        using var module = Read(assembly);
        var before = Surface.Parse(PublicApi.Of(module).Lines);
        change(module.GetType(type));
        return [.. PublicApi.Of(module).BreaksSince(before)];
    }

    internal static ModuleDefinition Read(string assembly)
    {
        var module = ModuleDefinition.ReadModule(Path.Combine(AppContext.BaseDirectory, $"{assembly}.dll"));
        ((BaseAssemblyResolver)module.AssemblyResolver).AddSearchDirectory(AppContext.BaseDirectory);
        return module;
    }

    private static IReadOnlySet<string> DocumentedToday()
    {
        var modules = Libraries.Select(Read).ToList();
        var types = DocumentedTypes.In(modules, UserDocs.OfCheckout());
        modules.ForEach(module => module.Dispose());
        return types;
    }

    private static void Check(string snapshot, Surface current, Surface.Keeps? keeps = null)
    {
        Compare(snapshot, current, keeps);
        if (IsRecording)
            Record(snapshot, current);
    }

    private static void Compare(string snapshot, Surface current, Surface.Keeps? keeps = null)
    {
        var file = Path.Combine(Released, snapshot);
        Assert.True(IsRecording || File.Exists(file), $"The snapshot {snapshot} is missing. Record it with ACTORDIST_RECORD_RELEASE=1.");
        var released = Surface.Parse(File.Exists(file) ? File.ReadLines(file) : []);
        var breaks = current.BreaksSince(released, keeps).ToList();
        var intended = IntendedChanges.OfCheckout.Of(snapshot);

        AssertNone(breaks.Except(intended, StringComparer.Ordinal), $"These changes break users of the release. {IntendedChanges.Advice}");
        AssertNone(
            intended.Except(breaks, StringComparer.Ordinal),
            $"These lines in {IntendedChanges.Folder} match no difference from the release. Delete them, and correct CHANGELOG.md.");

        void AssertNone(IEnumerable<string> differences, string problem)
        {
            var lines = differences.Select(difference => $"{snapshot}: {difference}").ToList();
            Assert.True(lines.Count == 0, $"{problem}\n{string.Join('\n', lines)}");
        }
    }

    private static void Record(string snapshot, Surface promised) => File.WriteAllLines(Path.Combine(Released, snapshot), promised.Lines);
}
