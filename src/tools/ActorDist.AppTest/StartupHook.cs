using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using ActorDist.Simulation.Running;
using ActorDist.Testbed.Simulation;

/// <summary>Turns a process of the application into a simulation. Only the simulated machines then run its Main.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime requires this name, outside any namespace.")]
internal static class StartupHook
{
    public static void Initialize()
    {
        var lab = Path.GetDirectoryName(Assembly.GetExecutingAssembly().Location)!;
        var application = AppContext.BaseDirectory;
        AppDomain.CurrentDomain.AssemblyResolve += (_, request) => Resolve(new AssemblyName(request.Name), application, lab);
        Simulate();
    }

    /// <summary>A separate method, because compiling it loads assemblies that only <see cref="Resolve"/> finds.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Simulate()
    {
        TestbedSimulator.Install();
        ScenarioRun.RunAndExit(Environment.GetCommandLineArgs()[^1]);
    }

    /// <summary>The application's own copy wins even if it is older, because a process holds only one Akka. The lab has the rest.</summary>
    private static Assembly? Resolve(AssemblyName wanted, string application, string lab)
    {
        var file = $"{wanted.Name}.dll";
        if (wanted.Version is not null && File.Exists(Path.Combine(application, file)))
            return AssemblyLoadContext.Default.LoadFromAssemblyName(new AssemblyName(wanted.Name!));

        var own = Path.Combine(lab, file);
        return File.Exists(own) ? AssemblyLoadContext.Default.LoadFromAssemblyPath(own) : null;
    }
}
