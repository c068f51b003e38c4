namespace ActorDist.Node.Http;

/// <summary>How a writing route treats a request that arrives twice without an idempotency key.</summary>
internal enum RepeatKind
{
    /// <summary>An immediate repeat changes nothing more.</summary>
    Harmless,

    /// <summary>A repeat would apply again, so a request without a key gets 428.</summary>
    NeedsKey,

    /// <summary>Some requests of the route need a key.</summary>
    Depends,

    /// <summary>A repeat may apply again, but the route's callers cannot be asked for a key.</summary>
    Accepted,
}
