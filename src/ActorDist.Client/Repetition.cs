namespace ActorDist.Client;

/// <summary>Whether a request with an unknown outcome can be retried.</summary>
internal enum Repetition
{
    /// <summary>A read, which is always safe to retry.</summary>
    Asks,

    /// <summary>A write that is retried with the same idempotency key.</summary>
    Named,

    /// <summary>A write that is safe to repeat without a key.</summary>
    Harmless,

    /// <summary>A write that is not retried once it may have taken effect.</summary>
    Never,
}
