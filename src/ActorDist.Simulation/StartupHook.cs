using System.Diagnostics.CodeAnalysis;
using ActorDist.Simulation.Running;

/// <summary>The entry point of a simulation process. The runtime calls it before the tests' Main, which is never reached.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime requires this name, outside any namespace.")]
internal static class StartupHook
{
    public static void Initialize() => ScenarioRun.RunAndExit(Environment.GetCommandLineArgs()[^1]);
}
