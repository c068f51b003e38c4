using ActorDist.Simulation.Runtime;

namespace ActorDist.SimulationHost;

/// <summary>The patched runtime on which a simulator's host program starts itself again.</summary>
internal static class HostRuntime
{
    public static string Cache => Path.Combine(AppContext.BaseDirectory, "../../../simulation-runtime");

    /// <summary>Runs this program on the runtime, passes on its errors, and returns its exit code.</summary>
    public static async Task<int> RestartAsync(PrivateRuntime runtime, int seed, string folder)
    {
        var (exitCode, error) = await runtime.RunAsync(
            seed, folder, [typeof(HostRuntime).Assembly.Location, folder], SimulationTuning.Apply, CancellationToken.None);
        await Console.Error.WriteAsync(error);
        return exitCode;
    }
}
