using ActorDist.Cluster.Transactions;
using ActorDist.Core.Transactions;

namespace ActorDist.Mutants.Transactions;

/// <summary>Broken: transactions get at most the given isolation level, even if they request a stronger one.</summary>
internal sealed class WeakerTransactions(ITransactions own, Isolation most) : ITransactions
{
    public Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
    {
        // At read-uncommitted, weaken only read-only transactions. Writers must still abort, so that there are aborted writes to observe.
        if (most == Isolation.ReadUncommitted && request.Success.Concat(request.Failure).Any(step => step.Kind != TransactionOperationKind.Get))
            return own.ExecuteAsync(request);
        var given = request with { Isolation = request.Isolation > most ? request.Isolation : most };
        return own.ExecuteAsync(given.Isolation == Isolation.None ? given with { Name = null } : given);
    }

    public Task<TransactionAnswer?> FindAsync(string name) => own.FindAsync(name);

    public Task ChangedAsync(IReadOnlyCollection<TransactionRead> reads, CancellationToken cancellation) => own.ChangedAsync(reads, cancellation);
}
