using ActorDist.Cluster.Transactions;

namespace ActorDist.Mutants.Transactions;

/// <summary>Broken: transactions ignore their idempotency key, so a retry runs again.</summary>
internal sealed class KeyDroppingTransactions(ITransactions own) : ITransactions
{
    public Task<TransactionAnswer> ExecuteAsync(TransactionRequest request) => own.ExecuteAsync(request with { Name = null });

    public Task<TransactionAnswer?> FindAsync(string name) => own.FindAsync(name);

    public Task ChangedAsync(IReadOnlyCollection<TransactionRead> reads, CancellationToken cancellation) => own.ChangedAsync(reads, cancellation);
}
