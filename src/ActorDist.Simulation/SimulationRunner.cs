using System.Reflection;
using System.Text.Json;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation;

/// <summary>Runs a scenario in virtual time, from any test framework or a console program. Each seed runs in a new process.</summary>
public static class SimulationRunner
{
    /// <summary>Whether this platform has the simulator: .NET 10 on Linux x64 or Arm64.</summary>
    public static bool IsSupported => PrivateRuntime.Unsupported is null;

    /// <summary>Runs a static method, or a lambda that captures no variables, once per seed. A seed fails if it throws.</summary>
    /// <exception cref="SimulationFailedException">A seed failed.</exception>
    /// <exception cref="PlatformNotSupportedException"><see cref="IsSupported"/> is false.</exception>
    public static Task RunAsync(Func<Task> scenario, SimulationOptions? options = null, CancellationToken cancellation = default) =>
        SweepAsync(scenario, argument: null, options, cancellation);

    /// <summary>Runs a scenario with an argument, which travels to the simulation as JSON.</summary>
    /// <inheritdoc cref="RunAsync(Func{Task}, SimulationOptions, CancellationToken)"/>
    public static Task RunAsync<T>(Func<T, Task> scenario, T argument, SimulationOptions? options = null, CancellationToken cancellation = default) =>
        SweepAsync(scenario, JsonSerializer.Serialize(argument, ScenarioCall.Json), options, cancellation);

    private static Task SweepAsync(Delegate scenario, string? argument, SimulationOptions? options, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var call = ScenarioCall.Of(scenario, argument);
        // Find an assembly with a runtimeconfig.json. A class library has none, so its scenario runs with the dependencies of the program
        // that uses it.
        var tests = new[] { scenario.Method.Module.Assembly, Assembly.GetEntryAssembly() }.Concat(AppDomain.CurrentDomain.GetAssemblies())
            .FirstOrDefault(each => each is { IsDynamic: false } && File.Exists(Path.ChangeExtension(each.Location, ".runtimeconfig.json")))
            ?? throw new NotSupportedException("The simulator requires a build output with a runtimeconfig.json file.");
        // The compiler names a lambda <Method>b__1_0.
        var method = scenario.Method.Name.Split('>')[0];
        var name = $"{string.Concat(method.Where(each => char.IsLetterOrDigit(each) || each is '_'))}-{Scratch.Hash($"{call}")[..6]}";
        return new SeedSweep(tests, name, call, options ?? new SimulationOptions()).RunAsync(cancellation);
    }
}
