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
    private static readonly string Released =
        Path.GetFullPath("../../../../tests/ActorDist.Architecture.Tests/Compatibility/Released", AppContext.BaseDirectory);

    [Theory]
    [InlineData("ActorDist.Autoscale")]
    [InlineData("ActorDist.Client")]
    [InlineData("ActorDist.Cluster")]
    [InlineData("ActorDist.Coordination")]
    [InlineData("ActorDist.Coordination.Embedded")]
    [InlineData("ActorDist.Core")]
    [InlineData("ActorDist.Dashboard")]
    [InlineData("ActorDist.Faults")]
    [InlineData("ActorDist.Testbed")]
    [InlineData("ActorDist.Testbed.Simulation")]
    [InlineData("ActorDist.Verification")]
    [InlineData("actordist")]
    [InlineData("lab")]
    public void The_released_api_is_intact(string assembly)
    {
        using var module = Read(assembly);
        Check($"api-{assembly}", PublicApi.Of(module));
    }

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

    private static ModuleDefinition Read(string assembly)
    {
        var module = ModuleDefinition.ReadModule(Path.Combine(AppContext.BaseDirectory, $"{assembly}.dll"));
        ((BaseAssemblyResolver)module.AssemblyResolver).AddSearchDirectory(AppContext.BaseDirectory);
        return module;
    }

    /// <summary>The OpenAPI document of 0.1.868 had five references without a target. They made it invalid, and are now inline schemas.</summary>
    private static bool IsPromise(string line) => !line.Contains(" $ref #/properties/", StringComparison.Ordinal);

    private static void Check(string name, Surface current)
    {
        var file = Path.Combine(Released, $"{name}.txt");
        var isRecording = Environment.GetEnvironmentVariable("ACTORDIST_RECORD_RELEASE") is "1";
        string[] breaks = isRecording && !File.Exists(file) ? [] : [.. current.BreaksSince(Surface.Parse(File.ReadLines(file).Where(IsPromise)))];
        Assert.True(
            breaks.Length == 0,
            $"These changes break users of a release. Keep the old form and add the new one beside it:\n{string.Join('\n', breaks)}");
        if (isRecording)
            File.WriteAllLines(file, current.Lines);
    }
}
