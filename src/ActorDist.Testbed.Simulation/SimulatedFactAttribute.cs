using System.Runtime.CompilerServices;
using ActorDist.Simulation;
using ActorDist.Testbed.Simulation;
using Xunit;
using Xunit.v3;

namespace ActorDist.Testbed;

/// <summary>
/// A test that runs in virtual time, with each node of a <see cref="TestedCluster"/> on a simulated machine. A seed decides the order of
/// all events, so a failure replays exactly. Each seed runs in a new process, with new fixtures.
/// </summary>
[XunitTestCaseDiscoverer(typeof(SimulatedTestCase.Discoverer))]
[AttributeUsage(AttributeTargets.Method)]
public sealed class SimulatedFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : FactAttribute(sourceFilePath, sourceLineNumber), ISimulatedTest
{
    /// <summary>Runs the seeds from 1 to this number, until one fails. ACTORDIST_SIMULATION_SEED=7 or 1-100 overrides it.</summary>
    public int Seeds { get; set; } = 1;

    /// <summary>Fails a seed that has not ended after this much virtual time. The default is 60.</summary>
    public int MaxSimulatedMinutes { get; set; } = ISimulatedTest.DefaultMinutes;

    /// <inheritdoc cref="SimulationOptions.MinimizeSeconds"/>
    public int MinimizeSeconds { get; set; } = new SimulationOptions().MinimizeSeconds;

    /// <inheritdoc cref="SimulationOptions.CheckDeterminism"/>
    public bool CheckDeterminism { get; set; }

    /// <summary>On a platform without the simulator, runs the test once in real time instead of skipping it.</summary>
    public bool RealTimeIfUnsupported { get; set; }
}
