using System.Reflection;
using ActorDist.Simulation;
using ActorDist.Testbed.Simulation;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Testbed;

/// <summary>Starts clusters in a simulation. Each node has its own machine, and gets new static fields at every start.</summary>
public static class SimulatedCluster
{
    /// <summary>Whether this platform has the simulator: .NET 10 on Linux x64 or Arm64.</summary>
    public static bool IsSupported => SimulationRunner.IsSupported;

    /// <summary>Whether the calling code runs in a simulation.</summary>
    public static bool IsActive => SimulatedWorld.IsActive;

    /// <summary>The seed of this run, for example for <see cref="TestedCluster.BreakAtRandomAsync"/>. It is 0 outside a simulation.</summary>
    public static int Seed => SimulatedWorld.Seed;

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
        if (program.EntryPoint is null)
            throw new ArgumentException($"{program.GetName().Name} has no Main method.", nameof(program));
        return StartProgramsAsync(count, Create, cancellation);

        SimulatedProgram Create(HostedNode node) =>
            new(() => new SimulatedProgram(program, arguments(node)).Main()) { Assembly = program, UsesTestContent = true };
    }

    /// <summary>Runs a program of your choice on each node, with that program's own content files.</summary>
    /// <param name="count">The number of nodes.</param>
    /// <param name="program">Runs in the test before each start of a node. The program must start a .NET host or Akka.Remote.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <exception cref="InvalidOperationException">The test is not simulated, or a node failed to start.</exception>
    public static Task<TestedCluster> StartProgramsAsync(int count, Func<HostedNode, SimulatedProgram> program, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(program);
        SimulatedWorld.RequireActive();
        return TestedCluster.StartCustomAsync(
            count, (cluster, name, folder) => new SimulatedNode(cluster, name, folder, program, hasOwnStatics: true), cancellation);
    }

    /// <summary>
    /// Like <see cref="TestedCluster.StartAsync(int, Action{IServiceCollection, HostedNode}, CancellationToken)"/>, but the nodes share
    /// neither static fields nor a working directory. Outside a simulation, it calls that method.
    /// </summary>
    public static Task<TestedCluster> StartHostsAsync(int count, Action<IServiceCollection, HostedNode> configure, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(configure);
        return IsActive
            ? TestedCluster.StartCustomAsync(
                count, (cluster, name, folder) => SimulatedNode.OfServices(cluster, name, folder, configure, hasOwnStatics: true), cancellation)
            : TestedCluster.StartAsync(count, configure, cancellation);
    }

    /// <summary>A node's machine, for its address and for disk and clock faults. Start, stop and pause the node through its cluster.</summary>
    /// <exception cref="InvalidOperationException">The node is not simulated.</exception>
    public static SimulatedMachine Machine(this TestedNode node) => Simulated(node).Computer;

    /// <summary>Like <see cref="TestedCluster.KillAsync"/>, but unsynced writes are lost or torn, and peers see no connection close.</summary>
    /// <exception cref="InvalidOperationException">The node is not simulated.</exception>
    public static Task LosePowerAsync(this TestedCluster cluster, string node)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        Simulated(cluster[node]).LosesPower = true;
        return cluster.KillAsync(node);
    }

    private static SimulatedNode Simulated(TestedNode node) => node as SimulatedNode
        ?? throw new InvalidOperationException($"{node} is not simulated. Use SimulationRunner.RunAsync or [SimulatedFact].");
}
