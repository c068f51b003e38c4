namespace ActorDist.Client;

/// <summary>The ways in which an attempt can end without a definite response.</summary>
internal enum Failure
{
    /// <summary>It had no effect, and a later attempt may succeed.</summary>
    Transient,

    /// <summary>It may have taken effect, or still may.</summary>
    Unknown,

    /// <summary>It had no effect, and only another address can help. For example, this one has an untrusted certificate.</summary>
    UnusableAddress,

    /// <summary>It had no effect, and repeating it cannot help. For example, the object is at its limit of siblings.</summary>
    Permanent,
}
