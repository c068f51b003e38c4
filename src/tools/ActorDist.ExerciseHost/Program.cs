using ActorDist.ExerciseHost;
using ActorDist.Simulation.Runtime;
using ActorDist.SimulationHost;

const int cannotRun = 2;

if (args is not [var argument and not "--help"])
{
    await Console.Error.WriteLineAsync("Usage: actordist-exercise FOLDER | --prepare. Use it through: lab.sh node test");
    return cannotRun;
}

if (Hooks.AreAvailable)
    new ExerciseRun(argument).SimulateAndExit();

try
{
    var runtime = PrivateRuntime.Prepare(HostRuntime.Cache);
    if (argument is "--prepare")
        return 0;

    var folder = Path.GetFullPath(argument);
    var run = new ExerciseRun(folder);
    run.Prepare();
    return await HostRuntime.RestartAsync(runtime, run.Request.Seed, folder);
}
catch (PlatformNotSupportedException e)
{
    await Console.Error.WriteLineAsync(e.Message);
    return cannotRun;
}
