using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>The options of a transaction.</summary>
public sealed record TransactOptions
{
    /// <summary>
    /// The idempotency key, or null. With a key, the transaction commits at most once, and a retry on any node returns the original result.
    /// By default, keys are kept for at least a day (<c>actordist.idempotency.remember</c>).
    /// </summary>
    public string? Name { get; init; }

    /// <summary>The isolation level. <see cref="Isolation.Snapshot"/> matches Clojure's behaviour.</summary>
    public Isolation Isolation { get; init; }

    /// <summary>How long to retry after conflicts. Time spent waiting in <see cref="ITransaction.RetryAsync"/> does not count.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);
}
