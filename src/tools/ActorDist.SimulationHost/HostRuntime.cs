using System.Diagnostics;
using System.Runtime.InteropServices;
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
            seed, folder, [typeof(HostRuntime).Assembly.Location, folder], Tune, CancellationToken.None);
        await Console.Error.WriteAsync(error);
        return exitCode;
    }

    /// <summary>These settings save CPU time and leave the trace as it is. Their numbers are hexadecimal.</summary>
    private static void Tune(ProcessStartInfo start)
    {
        const int BatchPolicy = 3;
        // Optimize without delay. By default, the JIT waits until no new method has run for a while, and a simulation keeps reaching new
        // ones.
        start.Environment.TryAdd("DOTNET_TC_CallCountingDelayMs", "0");
        start.Environment["DOTNET_TC_CallCountThreshold"] = "1000";
        start.Environment["DOTNET_GCgen0size"] = Environment.GetEnvironmentVariable("DOTNET_GCgen0size") ?? "2000000";
        // Use batch scheduling, which the child inherits. Without it, each woken thread preempts the one that is about to sleep. A failure
        // costs only speed.
        _ = SetScheduler(pid: 0, BatchPolicy, priority: [0]);
    }

    [DllImport("libc", EntryPoint = "sched_setscheduler")]
    private static extern int SetScheduler(int pid, int policy, int[] priority);
}
