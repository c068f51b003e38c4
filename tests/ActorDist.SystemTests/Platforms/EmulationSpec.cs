using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests.Platforms;

/// <summary>This build on the .NET runtimes of Windows and of Linux Arm64, through emulate.sh.</summary>
[FullTier]
public sealed class EmulationSpec
{
    private const int CannotEmulate = 77;

    [Fact]
    public async Task The_demo_holds_under_Wine()
    {
        var result = await EmulateAsync("windows", "demo", "--nodes", "3", "--requests", "60", "--groups", "1");
        var report = JsonDocument.Parse(result.LastLine).RootElement;

        Assert.Equal("held", report.GetProperty("verdict").GetString());
        Assert.Equal(60, report.GetProperty("executed").GetInt32());
        Assert.True(report.GetProperty("shardsMoved").GetInt32() > 0, $"{result}");
    }

    [Theory]
    [InlineData("Faults")]
    [InlineData("Disk")]
    [InlineData("Entropy")]
    public async Task The_simulator_on_Arm64_observes_the_same_as_on_x64(string probe)
    {
        using var home = new TemporaryDirectory();

        var emulated = await EmulateAsync("arm64", "probe", probe);
        var native = await Script.RunAsync("artifacts/bin/ActorDist.Simulation.Probes/release/ActorDist.Simulation.Probes", home.Path, probe, "1");

        Assert.NotEmpty(native.Output);
        Assert.Equal(native.Output, emulated.Output);
    }

    private static async Task<Script.Result> EmulateAsync(params string[] arguments)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Emulation requires Linux x64.");
        using var home = new TemporaryDirectory();
        using var script = Script.Start("scripts/emulate.sh", home.Path, arguments);
        var result = await script.EndAsync(TimeSpan.FromMinutes(10));
        Assert.SkipWhen(result.ExitCode == CannotEmulate, result.Error);
        Assert.True(result.ExitCode == 0, $"{result}");
        return result;
    }
}
