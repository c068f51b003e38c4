namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>The owner's recent changes that the cloud's listing does not show yet.</summary>
/// <param name="Created">The client tokens of created servers that are not yet listed.</param>
/// <param name="Deleted">The deleted servers that are still listed.</param>
/// <param name="Lingering">The deleted servers that are still listed after the listing lag. They are deleted again and do not block
/// replacements.</param>
internal sealed record ListingGap(IReadOnlySet<string> Created, IReadOnlySet<string> Deleted, IReadOnlySet<string> Lingering)
{
    private static readonly HashSet<string> Nothing = new(StringComparer.Ordinal);

    /// <summary>An empty gap, for a listing that is up to date.</summary>
    public static ListingGap None { get; } = new(Nothing, Nothing, Nothing);

    /// <summary>Servers whose steps keep failing. They do not hold up a replacement.</summary>
    internal IReadOnlySet<string> Stuck { get; init; } = Nothing;

    /// <summary>The stuck servers that are not yet due for a retry.</summary>
    internal IReadOnlySet<string> Deferred { get; init; } = Nothing;
}
