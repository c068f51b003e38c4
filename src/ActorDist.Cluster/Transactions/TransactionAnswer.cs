using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Transactions;

/// <summary>The result of a transaction.</summary>
/// <param name="Outcome">Done means committed, in either branch. Failed means no effect. If unknown, retry with the same idempotency
/// key.</param>
/// <param name="Succeeded">Whether all conditions were true.</param>
/// <param name="Responses">The result of each step in the executed branch.</param>
/// <param name="Error">The reason for a failed or unknown outcome.</param>
public sealed record TransactionAnswer(
    OutcomeKind Outcome, bool Succeeded, IReadOnlyList<TransactionResponse> Responses, string? Error = null)
{
    /// <summary>Whether this is the stored reply of an earlier request with the same idempotency key.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>The reason that the transaction was rejected without effect, if it was.</summary>
    public TransactionRefusal Refusal { get; init; }

    /// <summary>The commit timestamp in Unix milliseconds, if one was requested.</summary>
    public long? Timestamp { get; init; }

    /// <summary>The register whose change caused the rejection, if any.</summary>
    public string? ChangedKey { get; init; }

    /// <summary>The memo stored with the idempotency record, or null.</summary>
    public ReadOnlyMemory<byte>? Memo { get; init; }

    /// <summary>In a stored rejection that leaves its name free: the hashes of the requests that must never commit under it.</summary>
    internal IReadOnlyList<ulong> RejectedRequests { get; init; } = [];

    internal static TransactionAnswer Failed(string error, TransactionRefusal refusal = default) =>
        new(OutcomeKind.Failed, false, [], error) { Refusal = refusal };
}

/// <summary>The reason that a transaction was rejected.</summary>
public enum TransactionRefusal
{
    /// <summary>The transaction was not rejected.</summary>
    None,

    /// <summary>A step or condition requires a number that the register does not hold, or an increment would overflow.</summary>
    Step,

    /// <summary>A size limit was exceeded. The error names it.</summary>
    TooLarge,

    /// <summary>The idempotency key was used for a different request.</summary>
    NameReused,

    /// <summary>A register changed after the client read it. Read again and retry.</summary>
    Changed,
}

/// <summary>The result of one step.</summary>
/// <param name="Key">The register.</param>
/// <param name="Exists">Whether it exists after the step.</param>
/// <param name="Value">Its value after the step, for get, increment and append.</param>
public sealed record TransactionResponse(string Key, bool Exists, ReadOnlyMemory<byte> Value)
{
    /// <summary>Its version after the transaction; 0 if it does not exist then.</summary>
    public long Version { get; init; }

    /// <summary>The value, or null if the register is absent.</summary>
    internal ReadOnlyMemory<byte>? Found => Exists ? Value : default(ReadOnlyMemory<byte>?);
}
