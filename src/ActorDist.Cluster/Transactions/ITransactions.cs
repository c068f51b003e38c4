namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Transactions over registers, for actors and hosted services of this process: strict serializable unless they ask for less, at any node, and blocked
/// by no node's death.
/// </summary>
public interface ITransactions
{
    /// <summary>Executes one. It never throws for what a cluster may do, only for arguments that are wrong.</summary>
    /// <exception cref="FormatException">A name is not allowed, or there are too many registers; the message says why.</exception>
    Task<TransactionAnswer> ExecuteAsync(TransactionRequest request);

    /// <summary>
    /// What the transaction of a name was answered; null where none was done, or so long ago that it is forgotten. Failed where no majority tells.
    /// </summary>
    /// <exception cref="FormatException">The name is not allowed.</exception>
    Task<TransactionAnswer?> FindAsync(string name) => throw new NotSupportedException($"{GetType().Name} does not support lookup by name.");

    /// <summary>Waits until one of these registers is no longer as it was read.</summary>
    Task ChangedAsync(IReadOnlyCollection<TransactionRead> reads, CancellationToken cancellation) =>
        throw new NotSupportedException($"{GetType().Name} does not wait for changes.");
}
