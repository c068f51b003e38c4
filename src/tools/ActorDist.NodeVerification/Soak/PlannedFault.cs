namespace ActorDist.NodeVerification.Soak;

/// <summary>A scheduled fault, or two that overlap.</summary>
/// <param name="Nemeses">The names of one or two compatible faults.</param>
/// <param name="After">The delay after the previous fault, or after the start.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Seed">Seeds the fault's random choices, such as the node.</param>
internal sealed record PlannedFault(IReadOnlyList<string> Nemeses, TimeSpan After, TimeSpan For, int Seed);
