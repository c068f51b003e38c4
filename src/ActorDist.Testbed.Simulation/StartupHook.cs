using System.Diagnostics.CodeAnalysis;
using System.Runtime.Loader;
using ActorDist.Testbed;
using ActorDist.Testbed.Simulation;

/// <summary>Connects the testbed to the simulator. The runtime calls it in a simulation process, before the scenario.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime requires this name, outside any namespace.")]
internal static class StartupHook
{
    public static void Initialize()
    {
        // Resolve missing assemblies from the tests' folder. Under a host program, the tests and xunit are not among the process's
        // dependencies.
        var tests = Path.GetDirectoryName(typeof(SimulatedCluster).Assembly.Location)!;
        AssemblyLoadContext.Default.Resolving += (context, name) =>
            Path.Combine(tests, $"{name.Name}.dll") is var file && File.Exists(file) ? context.LoadFromAssemblyPath(file) : null;
        TestbedSimulator.Install();
    }
}
