namespace ActorDist.NodeVerification.Simulation;

/// <summary>The outcome of a simulated run.</summary>
internal enum RunVerdict
{
    /// <summary>Nothing was violated, and operations succeeded during and after the faults.</summary>
    Held,

    /// <summary>Inconclusive: too few operations succeeded, or the checker ran out of budget.</summary>
    Unknown,

    /// <summary>An invariant did not hold.</summary>
    Violated,
}
