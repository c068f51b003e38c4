namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>What an owner knows better than the cloud's list.</summary>
/// <param name="Created">Client tokens of servers that were created and are not listed yet.</param>
/// <param name="Deleted">Servers that were deleted and are listed still.</param>
/// <param name="Lingering">Those that were deleted so long ago that they may never go: they take nobody's place, and are deleted again.</param>
public sealed record ListingGap(IReadOnlySet<string> Created, IReadOnlySet<string> Deleted, IReadOnlySet<string> Lingering)
{
    private static readonly HashSet<string> Nothing = new(StringComparer.Ordinal);

    /// <summary>The list is all there is to know.</summary>
    public static ListingGap None { get; } = new(Nothing, Nothing, Nothing);

    /// <summary>Servers whose steps keep failing. They do not hold up a replacement.</summary>
    internal IReadOnlySet<string> Stuck { get; init; } = Nothing;

    /// <summary>The stuck servers that are not yet due for a retry.</summary>
    internal IReadOnlySet<string> Deferred { get; init; } = Nothing;
}
