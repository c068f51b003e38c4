using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>An atomic if-then-else over registers.</summary>
/// <param name="Compare">The conditions. An empty list is true.</param>
/// <param name="Success">The steps to run if all conditions are true.</param>
/// <param name="Failure">The steps to run otherwise.</param>
public sealed record TransactionRequest(
    IReadOnlyList<TransactionCondition> Compare, IReadOnlyList<TransactionOperation> Success, IReadOnlyList<TransactionOperation> Failure)
{
    /// <summary>The maximum number of registers per transaction. An idempotency key counts as one.</summary>
    public const int MaxRegisters = TransactionLock.MaxParticipants;

    /// <summary>The idempotency key, or null. A retry on any node gets the original reply and changes nothing.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// Data to store and return with the reply for an idempotency key. With a memo, retries match by key alone and may have different
    /// steps, for example steps computed from newer reads.
    /// </summary>
    public ReadOnlyMemory<byte>? Memo { get; init; }

    /// <summary>The isolation level.</summary>
    public Isolation Isolation { get; init; }

    /// <summary>Requests a commit timestamp, which adds a wait of twice the clock bound. Read-only transactions get none.</summary>
    public CommitTimestamp? Timestamp { get; init; }

    /// <summary>
    /// The client's earlier reads, which let a transaction span several requests without a session. If the isolation level requires one to
    /// be current and it is not, the request is rejected with <see cref="TransactionRefusal.Changed"/>.
    /// </summary>
    public IReadOnlyList<TransactionRead> Reads { get; init; } = [];

    /// <summary>Whether this is a retry after a conflict. It does not wait for claims, because one of them may be its own.</summary>
    internal bool IsRetry { get; init; }

    /// <summary>Whether a second run could change a value again. After one branch has written, the next run may take the other.</summary>
    internal bool NeedsKey =>
        Success.Concat(Failure).Any(step => step.Kind is TransactionOperationKind.Increment or TransactionOperationKind.Append)
        || (Success.Any(IsWrite) && Failure.Any(IsWrite));

    private static bool IsWrite(TransactionOperation step) => step.Kind != TransactionOperationKind.Get;
}

/// <summary>Requests an externally consistent timestamp: a transaction that starts after another's reply gets a later one.</summary>
/// <param name="ClockBound">The maximum clock error of any node, up to 1 s. The guarantee holds only if this bound does.</param>
/// <param name="Waits">Whether to wait until the timestamp has passed on every clock. The guarantee requires it.</param>
public sealed record CommitTimestamp(TimeSpan ClockBound, bool Waits = true)
{
    /// <summary>The largest allowed clock bound.</summary>
    public static readonly TimeSpan MostBound = TimeSpan.FromSeconds(1);
}

/// <summary>A register as a client read it.</summary>
/// <param name="Key">The register.</param>
/// <param name="Version">Its version; 0 if it did not exist.</param>
public sealed record TransactionRead(string Key, long Version)
{
    /// <summary>Whether the register must be unchanged at commit, even if the isolation level would not check it.</summary>
    public bool IsHeld { get; init; }
}

/// <summary>A condition on a register. Null fields are not compared.</summary>
/// <param name="Key">The register.</param>
/// <param name="Version">The version to compare with. An absent register has version 0.</param>
/// <param name="Value">The value to compare with.</param>
/// <param name="Exists">Whether the register must exist or be absent.</param>
public sealed record TransactionCondition(string Key, long? Version = null, ReadOnlyMemory<byte>? Value = null, bool? Exists = null)
{
    /// <summary>
    /// How the version and the value are compared. If <see cref="Value"/> is a decimal number, the ordering operators compare numbers,
    /// and an absent register counts as 0. Otherwise they compare bytes, and are false for an absent register.
    /// </summary>
    public ComparisonOperator Operator { get; init; }
}

/// <summary>A step of a transaction. Steps see what earlier ones did.</summary>
/// <param name="Kind">What to do.</param>
/// <param name="Key">The register.</param>
/// <param name="Value">For put and append.</param>
/// <param name="Delta">For increment.</param>
public sealed record TransactionOperation(TransactionOperationKind Kind, string Key, ReadOnlyMemory<byte> Value = default, long Delta = 0);

/// <summary>What a step does.</summary>
public enum TransactionOperationKind
{
    /// <summary>Reads the value.</summary>
    Get,

    /// <summary>Replaces the value.</summary>
    Put,

    /// <summary>Adds to a decimal number; an absent register counts as 0.</summary>
    Increment,

    /// <summary>Adds to the end of the value.</summary>
    Append,

    /// <summary>Removes the register.</summary>
    Delete,
}
