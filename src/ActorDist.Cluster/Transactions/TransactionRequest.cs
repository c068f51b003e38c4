using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>Conditions on registers and what is to be done where all of them hold, or where one does not; all at one moment.</summary>
/// <param name="Compare">The conditions; none hold always.</param>
/// <param name="Success">Steps where they hold.</param>
/// <param name="Failure">Steps where one does not.</param>
public sealed record TransactionRequest(
    IReadOnlyList<TransactionCondition> Compare, IReadOnlyList<TransactionOperation> Success, IReadOnlyList<TransactionOperation> Failure)
{
    /// <summary>Most registers that take part, its own name among them.</summary>
    public const int MaxRegisters = TransactionLock.MaxParticipants;

    /// <summary>Names it: presented again, at any node, it is answered the same and changes nothing. Null for no name.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// What is kept with the answer under the name, and given back with it. Its name alone tells such a request: presented again its steps may be others, as
    /// they are where a program made them of what it read.
    /// </summary>
    public ReadOnlyMemory<byte>? Memo { get; init; }

    /// <summary>What it may see of others.</summary>
    public Isolation Isolation { get; init; }

    /// <summary>Whether it is to have a timestamp, which costs twice the bound; null for none. One that only reads gets none.</summary>
    public CommitTimestamp? Timestamp { get; init; }

    /// <summary>
    /// What its client read before it made the steps. Where the level promises that this still stands and it does not, nothing is done
    /// (<see cref="TransactionRefusal.Changed"/>): a transaction of several requests without a session.
    /// </summary>
    public IReadOnlyList<TransactionRead> Reads { get; init; } = [];

    /// <summary>Whether it is a further try of a transaction that has lost, and gives way to no claim: that may be its own.</summary>
    internal bool IsUnderWay { get; init; }
}

/// <summary>A timestamp that follows real time: who begins when a transaction has been answered gets a later one.</summary>
/// <param name="ClockBound">By how much the nodes' clocks are wrong at most, a second at most. The promise is worth what this is.</param>
/// <param name="Waits">Whether the transaction waits until its timestamp has passed everywhere. Without that the promise does not hold.</param>
public sealed record CommitTimestamp(TimeSpan ClockBound, bool Waits = true)
{
    /// <summary>The greatest bound.</summary>
    public static readonly TimeSpan MostBound = TimeSpan.FromSeconds(1);
}

/// <summary>A register as a client read it.</summary>
/// <param name="Key">The register.</param>
/// <param name="Version">Its version; 0 where it did not exist.</param>
public sealed record TransactionRead(string Key, long Version)
{
    /// <summary>Whether it must stay so until the transaction commits, whatever the level says.</summary>
    public bool IsHeld { get; init; }
}

/// <summary>What a register must be like. What is null is not compared.</summary>
/// <param name="Key">The register.</param>
/// <param name="Version">Its version; 0 where it must not exist.</param>
/// <param name="Value">Its value.</param>
/// <param name="Exists">Whether it exists.</param>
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

    /// <summary>Replaces it.</summary>
    Put,

    /// <summary>Adds to a decimal number; an absent register counts as 0.</summary>
    Increment,

    /// <summary>Adds to the end of the value.</summary>
    Append,

    /// <summary>Removes the register.</summary>
    Delete,
}
