namespace ActorDist.Node.Http;

/// <summary>
/// The metadata with which every writing route states how it treats a repeat. <see cref="RequiredKeys"/> enforces it, and the OpenAPI
/// documents show it.
/// </summary>
/// <param name="Kind">The rule.</param>
/// <param name="Description">The rule in the words of the OpenAPI documents.</param>
internal sealed record RepeatRule(RepeatKind Kind, string Description)
{
    private const string Requirement = "requires an Idempotency-Key, and gets 428 without one. The key none declines that protection.";

    public static RepeatRule Harmless { get; } = new(RepeatKind.Harmless, "An immediate repeat changes nothing more.");

    public static RepeatRule NeedsKey { get; } = new(RepeatKind.NeedsKey, $"This write {Requirement}")
    {
        NeedsKeyAsync = static _ => ValueTask.FromResult(true),
    };

    /// <summary>Otter's contract for executing a policy. Alarm services that call a webhook cannot add a header.</summary>
    public static RepeatRule Cooldown { get; } = Accepted("Without an Idempotency-Key, only a cooldown prevents a second execution.");

    /// <summary>Whether a request needs a key. It may read the body with <see cref="RequiredKeys.PeekAsync"/>.</summary>
    public Func<HttpRequest, ValueTask<bool>> NeedsKeyAsync { get; private init; } = static _ => ValueTask.FromResult(false);

    /// <summary>Whether a request declines the key in another way than by the header.</summary>
    public Func<HttpRequest, bool> IsDeclinedBy { get; init; } = static _ => false;

    /// <param name="request">The requests that need a key, as the subject of a sentence.</param>
    /// <param name="needsKey">Recognizes them.</param>
    public static RepeatRule NeedsKeyFor(string request, Func<HttpRequest, ValueTask<bool>> needsKey) =>
        new(RepeatKind.Depends, $"{request} {Requirement}") { NeedsKeyAsync = needsKey };

    public static RepeatRule Accepted(string effect) => new(RepeatKind.Accepted, effect);
}
