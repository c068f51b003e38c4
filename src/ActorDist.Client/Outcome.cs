namespace ActorDist.Client;

/// <summary>The outcome of a single attempt.</summary>
internal enum Outcome
{
    /// <summary>The request may have taken effect, or still may.</summary>
    Unknown,

    /// <summary>The request had no effect and never will.</summary>
    NotDone,

    /// <summary>The HTTP status gives the definite result. A rejected request had no effect.</summary>
    Decided,
}
