namespace ActorDist.Cluster.Transactions;

/// <summary>
/// The in-process client for transactions over registers. They are strictly serializable by default and can run on any node. A
/// coordinator's crash does not block them.
/// </summary>
public interface ITransactions
{
    /// <summary>Executes a transaction. Cluster failures are returned as outcomes, and only invalid arguments throw.</summary>
    /// <exception cref="FormatException">A name is not allowed, or there are too many registers; the message says why.</exception>
    Task<TransactionAnswer> ExecuteAsync(TransactionRequest request);

    /// <summary>
    /// Returns the stored reply for an idempotency key. Returns null if no such transaction committed or its record has expired, and an
    /// unknown outcome if no majority answers.
    /// </summary>
    /// <exception cref="FormatException">The name is not allowed.</exception>
    Task<TransactionAnswer?> FindAsync(string name) =>
        throw new NotSupportedException($"{GetType().Name} does not support lookup by name.");

    /// <summary>Waits until one of the registers differs from the version that was read.</summary>
    Task ChangedAsync(IReadOnlyCollection<TransactionRead> reads, CancellationToken cancellation) =>
        throw new NotSupportedException($"{GetType().Name} does not wait for changes.");
}
