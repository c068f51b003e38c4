namespace ActorDist.SystemTests.WholeApi;

/// <summary>What the network does to the writes of a client.</summary>
internal enum Copies
{
    /// <summary>Each write arrives once. The client adds a key only after 428.</summary>
    None,

    /// <summary>Each write arrives twice, as after <c>curl --retry</c>. The client adds a key only after 428.</summary>
    Resent,

    /// <summary>Each write has an ordinary key. It arrives twice, and again before each later read of its story.</summary>
    Late,

    /// <summary>The same, with short-lived keys.</summary>
    LateWithGeneratedKeys,
}
