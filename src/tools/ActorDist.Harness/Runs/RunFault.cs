namespace ActorDist.Harness.Runs;

/// <summary>A recorded fault, with the evidence that it took effect.</summary>
/// <param name="What">The description.</param>
/// <param name="From">Seconds since the run's start.</param>
/// <param name="To">Seconds since the run's start.</param>
/// <param name="Evidence">Its observed effects. Empty means unproven.</param>
/// <param name="NotMade">Why the injection failed, or null if it succeeded.</param>
internal sealed record RunFault(string What, double From, double To, IReadOnlyList<string> Evidence, string? NotMade)
{
    /// <summary>Where the player draws it. If null, the player only names it.</summary>
    public FaultShape? Shape { get; init; }
}
