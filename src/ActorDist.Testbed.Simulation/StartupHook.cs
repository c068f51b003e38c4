using System.Diagnostics.CodeAnalysis;
using System.Runtime.Loader;
using ActorDist.Testbed;

/// <summary>The entry point of a simulation process. The runtime calls it before xunit's Main, which is never reached.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime requires this name, outside any namespace.")]
internal static class StartupHook
{
    public static void Initialize()
    {
        // Under a host program, the tests and xunit are not among the process's dependencies.
        var tests = Path.GetDirectoryName(typeof(StartupHook).Assembly.Location)!;
        AssemblyLoadContext.Default.Resolving += (context, name) =>
            Path.Combine(tests, $"{name.Name}.dll") is var file && File.Exists(file) ? context.LoadFromAssemblyPath(file) : null;
        TestRun.RunAndExit(Environment.GetCommandLineArgs()[^1]);
    }
}
