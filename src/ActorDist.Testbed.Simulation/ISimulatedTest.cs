namespace ActorDist.Testbed.Simulation;

/// <summary>The options that simulated facts and theories share.</summary>
internal interface ISimulatedTest
{
    const int DefaultMinutes = 60;

    int Seeds { get; }

    int MaxSimulatedMinutes { get; }

    int MinimizeSeconds { get; }

    bool CheckDeterminism { get; }

    bool RealTimeIfUnsupported { get; }
}
