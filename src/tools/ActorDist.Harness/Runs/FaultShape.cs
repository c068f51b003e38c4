namespace ActorDist.Harness.Runs;

/// <summary>Where the player draws a fault.</summary>
/// <param name="Effect">A short label. <c>cut</c>, <c>dead</c> and <c>paused</c> have their own look.</param>
/// <param name="Targets">Node names, or one-way links as <c>n1&gt;n2</c>.</param>
internal sealed record FaultShape(string Effect, IReadOnlyList<string> Targets)
{
    public static FaultShape OfLinks(string effect, IEnumerable<(string From, string To)> links) =>
        new(effect, [.. links.Select(link => $"{link.From}>{link.To}")]);
}
