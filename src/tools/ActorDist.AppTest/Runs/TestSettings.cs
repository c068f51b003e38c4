using ActorDist.Lab.Applications;

namespace ActorDist.AppTest.Runs;

/// <summary>One run of a test. In the simulator, it decides the run completely.</summary>
/// <param name="Check">The requests and their model.</param>
/// <param name="Seed">Draws the faults, and in the simulator everything else.</param>
/// <param name="Rounds">How often each kind of fault is injected.</param>
/// <param name="Rate">Writes per second, apart from the bursts.</param>
/// <param name="Timeout">How long a client waits for an answer.</param>
internal sealed record TestSettings(CheckPlan Check, int Seed, int Rounds, int Rate, TimeSpan Timeout)
{
    /// <summary>The numbers of the faults to inject, or null for all.</summary>
    public IReadOnlyList<int>? Only { get; init; }
}
