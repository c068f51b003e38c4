using ActorDist.NodeVerification.Simulation.Plans;

namespace ActorDist.NodeVerification.Simulation;

/// <summary>The result of one simulated run.</summary>
/// <param name="Plan">The plan.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="Violations">The first violation of each invariant, in the order they came up.</param>
/// <param name="Reason">Why the verdict is unknown.</param>
/// <param name="Steps">Events handled.</param>
/// <param name="Succeeded">Operations of clients that were answered ok before the faults ended.</param>
/// <param name="SucceededInFaults">The subset that succeeded during a planned fault.</param>
/// <param name="SucceededAfter">Operations answered ok after all faults had ended.</param>
/// <param name="Chosen">States chosen.</param>
/// <param name="Tally">The fault effects that occurred.</param>
internal sealed record RunResult(
    Plan Plan,
    RunVerdict Verdict,
    IReadOnlyList<Violation> Violations,
    string? Reason,
    int Steps,
    int Succeeded,
    int SucceededInFaults,
    int SucceededAfter,
    int Chosen,
    FaultTally Tally);
