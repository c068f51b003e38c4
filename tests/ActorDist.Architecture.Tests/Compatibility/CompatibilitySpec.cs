using ActorDist.Lab;
using ActorDist.Node.Configuration;
using Mono.Cecil;
using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>
/// Everything listed in the folder Released still exists. At a release, run this with ACTORDIST_RECORD_RELEASE=1 to record the
/// additions. Recording never accepts a breaking change.
/// </summary>
public sealed class CompatibilitySpec
{
    internal static readonly string Released =
        Path.GetFullPath("../../../../tests/ActorDist.Architecture.Tests/Compatibility/Released", AppContext.BaseDirectory);

    /// <summary>The snapshots count too, so that a package cannot disappear unnoticed.</summary>
    public static TheoryData<string> Assemblies =>
    [
        .. Directory.GetFiles(Released, "api-*.txt").Select(file => Path.GetFileNameWithoutExtension(file)["api-".Length..])
            .Union(PackedAssemblies, StringComparer.Ordinal),
    ];

    private static IEnumerable<string> PackedAssemblies =>
        PackedProject.All.Where(project => project.HasAssembly).Select(project => project.AssemblyName);

    [Theory]
    [MemberData(nameof(Assemblies))]
    public void The_released_api_is_intact(string assembly)
    {
        Assert.Contains(assembly, PackedAssemblies, StringComparer.Ordinal);
        using var module = Read(assembly);
        Check($"api-{assembly}", PublicApi.Of(module));
    }

    [Fact]
    public void The_libraries_accept_the_released_dependency_versions() =>
        Check("dependencies", DependencyBounds.OfLibraries(), DependencyBounds.StillAccept);

    [Theory]
    [InlineData("Akka [1.5.73, 1.6.0)", true)]
    [InlineData("Akka [1.5.9, )", true)]
    [InlineData("Other [9.0.0, )", true)]
    [InlineData("Akka [1.5.100, 1.6.0)", false)]
    [InlineData("Akka [1.5.73, 1.5.80)", false)]
    public void A_version_range_may_widen_but_not_narrow(string now, bool isCompatible) => Assert.Equal(
        isCompatible, DependencyBounds.StillAccept("Akka [1.5.73, 1.6.0)", new HashSet<string>([now], StringComparer.Ordinal)));

    [Fact]
    public void The_released_pbm_commands_are_intact() => Check("commands-pbm", ProgramSurfaces.Pbm());

    [Fact]
    public void The_released_lab_commands_are_intact() => Check("commands-lab", ProgramSurfaces.Commands("lab", LabCommand.Create()));

    [Fact]
    public void The_released_node_commands_are_intact() =>
        Check("commands-actordist", ProgramSurfaces.Commands("actordist", NodeCommand.Create((_, _) => Task.FromResult(0))));

    [Fact]
    public async Task The_released_routes_are_intact() => Check("routes", await ProgramSurfaces.RoutesAsync());

    [Fact]
    public void The_released_settings_are_intact() => Check("settings", ProgramSurfaces.Settings());

    [Fact]
    public void Incompatible_changes_are_reported_and_additions_are_not()
    {
        static MethodDefinition Added(TypeDefinition type, MethodAttributes kind) =>
            new("Added", MethodAttributes.Public | MethodAttributes.Virtual | MethodAttributes.NewSlot | kind, type.Module.TypeSystem.Void);
        static MethodDefinition Constructor(TypeDefinition type) => type.Methods.First(method => method.IsConstructor && method.IsPublic);

        Assert.Empty(Breaks("ICommandSink", type => type.Methods.Add(Added(type, MethodAttributes.HideBySig))));
        Assert.Single(Breaks("ICommandSink", type => type.Methods.Add(Added(type, MethodAttributes.Abstract))));
        Assert.Single(Breaks("CommandFault", type => type.Fields[^1].Constant = 99));
        Assert.Single(Breaks("CommandPalette", type => type.IsNotPublic = true));
        Assert.Single(Breaks("CommandPalette", type => Constructor(type).Parameters[0].Name = "renamed"));
        Assert.Single(Breaks("CommandPalette", type => Constructor(type).Parameters.Add(new("more", ParameterAttributes.Optional, type))));
        Assert.Single(Breaks("CommandResponse", type => Constructor(type).Parameters[1].IsOptional = false));
        Assert.NotEmpty(Breaks("CommandResponse", type => type.IsSealed = true));
    }

    private static string[] Breaks(string type, Action<TypeDefinition> change)
    {
        using var module = Read("ActorDist.Management");
        var before = Surface.Parse(PublicApi.Of(module).Lines);
        change(module.GetType($"ActorDist.Cluster.Commands.{type}"));
        return [.. PublicApi.Of(module).BreaksSince(before)];
    }

    internal static ModuleDefinition Read(string assembly)
    {
        var module = ModuleDefinition.ReadModule(Path.Combine(AppContext.BaseDirectory, $"{assembly}.dll"));
        ((BaseAssemblyResolver)module.AssemblyResolver).AddSearchDirectory(AppContext.BaseDirectory);
        return module;
    }

    private static void Check(string name, Surface current, Surface.Keeps? keeps = null)
    {
        var file = Path.Combine(Released, $"{name}.txt");
        var isRecording = Environment.GetEnvironmentVariable("ACTORDIST_RECORD_RELEASE") is "1";
        Assert.True(isRecording || File.Exists(file), $"The snapshot {name}.txt is missing. Record it with ACTORDIST_RECORD_RELEASE=1.");
        var released = Surface.Parse(File.Exists(file) ? File.ReadLines(file) : []);
        string[] breaks = [.. current.BreaksSince(released, keeps)];
        Assert.True(
            breaks.Length == 0,
            $"These changes break users of a release. Keep the old form and add the new one beside it:\n{string.Join('\n', breaks)}");
        if (isRecording)
            File.WriteAllLines(file, current.Lines);
    }
}
