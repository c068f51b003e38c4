using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorDist.Simulation.Runtime;

/// <summary>Settings of a simulation process that save CPU time and leave the trace as it is. Their numbers are hexadecimal.</summary>
internal static class SimulationTuning
{
    public static void Apply(ProcessStartInfo start)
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
