using System.Diagnostics.CodeAnalysis;
using ActorDist.SimulationHost;
using ActorDist.Testbed.Processes;

/// <summary>Prepares a process for simulating our node. The runtime calls it before a simulated system test.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime requires this name, outside any namespace.")]
internal static class StartupHook
{
    public static void Initialize()
    {
        ProcessTable.Current = new SimulatedProcessTable();
        // Sync through .NET, because the disk model cannot see the node's direct calls to libc.
        AppContext.SetSwitch("ActorDist.Storage.PortableSync", isEnabled: true);
    }
}
