namespace ActorDist.NodeVerification.Simulation;

/// <summary>An invariant that did not hold.</summary>
/// <param name="Invariant">Its ID, such as <c>I04</c>.</param>
/// <param name="Name">A short description.</param>
/// <param name="Detail">The violation.</param>
/// <param name="At">Simulated time in milliseconds.</param>
internal sealed record Violation(string Invariant, string Name, string Detail, long At)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Invariant} ({Name}) at {At} ms: {Detail}";
}
