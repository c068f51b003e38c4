using ActorDist.Simulation;
using ActorDist.Simulation.Probes;
using ActorDist.Simulation.Runtime;

// Usage: PROBE SEED. Runs a probe in the simulator, with its disks in the temporary folder, and prints what it observed.
var (probe, seed) = (args[0], long.Parse(args[1]));
if (Hooks.AreAvailable)
{
    // The console starts a thread on first use.
    Console.Write("");
    var stepTimeout = TimeSpan.FromSeconds(probe is nameof(Probe.EndlessLoop) ? 1 : 60);
    if (Simulator.Run(seed, typeof(Probe).GetMethod(probe)!.CreateDelegate<Func<Task>>(), stepTimeout) is { } failure)
        Console.WriteLine(failure);
    Simulator.Exit(0);
}

try
{
    var (exitCode, error) = await PrivateRuntime.Prepare(Path.Combine(AppContext.BaseDirectory, "../../../simulation-runtime"))
        .RunAsync(seed, Path.GetTempPath(), [typeof(Probe).Assembly.Location, .. args], configure: null, CancellationToken.None);
    Console.Error.Write(error);
    return exitCode;
}
catch (PlatformNotSupportedException e)
{
    Console.Error.WriteLine(e.Message);
    return 3;
}
