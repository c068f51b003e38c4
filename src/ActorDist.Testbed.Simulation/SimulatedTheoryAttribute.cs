using System.Runtime.CompilerServices;
using ActorDist.Simulation;
using ActorDist.Testbed.Simulation;
using Xunit;
using Xunit.v3;

namespace ActorDist.Testbed;

/// <summary>Runs each row of a theory like a <see cref="SimulatedFactAttribute"/>. xunit must be able to serialize the rows.</summary>
[XunitTestCaseDiscoverer(typeof(SimulatedTestCase.Discoverer))]
[AttributeUsage(AttributeTargets.Method)]
public sealed class SimulatedTheoryAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : TheoryAttribute(sourceFilePath, sourceLineNumber), ISimulatedTest
{
    /// <inheritdoc cref="SimulatedFactAttribute.Seeds"/>
    public int Seeds { get; set; } = 1;

    /// <inheritdoc cref="SimulatedFactAttribute.MaxSimulatedMinutes"/>
    public int MaxSimulatedMinutes { get; set; } = ISimulatedTest.DefaultMinutes;

    /// <inheritdoc cref="SimulationOptions.MinimizeSeconds"/>
    public int MinimizeSeconds { get; set; } = new SimulationOptions().MinimizeSeconds;

    /// <inheritdoc cref="SimulationOptions.CheckDeterminism"/>
    public bool CheckDeterminism { get; set; }

    /// <inheritdoc cref="SimulatedFactAttribute.RealTimeIfUnsupported"/>
    public bool RealTimeIfUnsupported { get; set; }
}
