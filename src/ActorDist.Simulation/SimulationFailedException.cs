namespace ActorDist.Simulation;

/// <summary>A seed failed. The message has the cause, the faults and the way to replay it.</summary>
public sealed class SimulationFailedException : Exception
{
    internal SimulationFailedException(string message, int seed, string failure, string report)
        : base(message) => (Seed, Failure, Report) = (seed, failure, report);

    /// <summary>The lowest seed that failed.</summary>
    public int Seed { get; }

    /// <summary>The scenario's exception as text, or the reason why the simulator stopped.</summary>
    public string Failure { get; }

    /// <summary>The path of the HTML report.</summary>
    public string Report { get; }

    /// <summary>Empty, because the message has the stack trace from the simulation.</summary>
    public override string StackTrace => "";
}
