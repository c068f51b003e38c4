namespace ActorDist.Core.Transactions;

/// <summary>A register's answer to a step of a transaction.</summary>
internal enum VoteKind : byte
{
    /// <summary>The register holds the transaction's lock or has committed it.</summary>
    Voted,

    /// <summary>The register has not voted for the transaction and never will.</summary>
    Never,

    /// <summary>The register will not vote now, and no longer knows whether it voted earlier.</summary>
    Forgotten,

    /// <summary>Another transaction holds a conflicting lock.</summary>
    Busy,

    /// <summary>The commit or abort released the lock.</summary>
    Settled,

    /// <summary>There was nothing to do.</summary>
    Nothing,
}
