using System.Reflection;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Testbed;

/// <summary>The simulation that a <see cref="SimulatedFactAttribute"/> runs in.</summary>
public static class SimulatedCluster
{
    /// <summary>Whether this platform has the simulator: .NET 10 on Linux x64.</summary>
    public static bool IsSupported => PrivateRuntime.Unsupported is null;

    /// <summary>Whether the calling code runs in a simulation.</summary>
    public static bool IsActive { get; internal set; }

    /// <summary>The seed of this run, for example for <see cref="TestedCluster.BreakAtRandomAsync"/>. It is 0 outside a simulation.</summary>
    public static int Seed { get; internal set; }

    /// <summary>Runs an application's unchanged Main on each simulated machine, and waits until its host has started.</summary>
    /// <param name="count">The number of nodes.</param>
    /// <param name="program">The application, such as <c>typeof(Program).Assembly</c>.</param>
    /// <param name="arguments">Runs on the node before each start. Environment variables that it sets apply only to that node.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <exception cref="InvalidOperationException">The test is not simulated, or a node failed to start.</exception>
    public static Task<TestedCluster> StartAsync(
        int count, Assembly program, Func<HostedNode, IEnumerable<string>> arguments, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(program);
        ArgumentNullException.ThrowIfNull(arguments);
        if (!IsActive)
            throw new InvalidOperationException("Mark the test with [SimulatedFact], or call TestedCluster.StartProcessesAsync instead.");
        var main = program.EntryPoint ?? throw new ArgumentException($"{program.GetName().Name} has no Main method.", nameof(program));
        return TestedCluster.StartCustomAsync(
            count, (cluster, name, folder) => new SimulatedNode(cluster, name, folder, program, Run), cancellation);

        Task Run(HostedNode node)
        {
            string[] words = [.. arguments(node)];
            main.Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, main.GetParameters() is [] ? [] : [words], culture: null);
            return Task.CompletedTask;
        }
    }
}
