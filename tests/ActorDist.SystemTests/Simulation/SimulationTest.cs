using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary>A test that needs the simulator. It skips on an unsupported platform or runtime, but fails there in CI on Linux.</summary>
[Trait("time", "simulated")]
public abstract class SimulationTest : IAsyncLifetime
{
    private protected TemporaryDirectory Folder { get; } = new();

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The simulator requires Linux.");
        var prepared = await Script.RunAsync("artifacts/bin/ActorDist.SimulationHost/release/actordist-sim", Path.GetTempPath(), "--prepare");
        Assert.SkipWhen(prepared.ExitCode == 2 && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("CI")), prepared.Error);
        Assert.True(prepared.ExitCode == 0, prepared.Error);
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        Folder.Dispose();
        return ValueTask.CompletedTask;
    }
}
