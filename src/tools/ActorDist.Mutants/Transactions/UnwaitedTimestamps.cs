using ActorDist.Cluster.Transactions;

namespace ActorDist.Mutants.Transactions;

/// <summary>Broken: no transaction waits until its timestamp has passed.</summary>
internal sealed class UnwaitedTimestamps(ITransactions own) : ITransactions
{
    public Task<TransactionAnswer> ExecuteAsync(TransactionRequest request) =>
        own.ExecuteAsync(request with { Timestamp = request.Timestamp is { } timestamp ? timestamp with { Waits = false } : null });

    public Task<TransactionAnswer?> FindAsync(string name) => own.FindAsync(name);

    public Task ChangedAsync(IReadOnlyCollection<TransactionRead> reads, CancellationToken cancellation) => own.ChangedAsync(reads, cancellation);
}
