using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Collection;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Transactions;

/// <summary>Adds transactions to a node that has registers.</summary>
internal static class TransactionHosting
{
    /// <summary>Registers the transaction client, and makes plain operations wait for transaction locks.</summary>
    public static IServiceCollection AddTransactions(this IServiceCollection services)
    {
        services.AddSingleton<CommitMarkerCleanup>();
        services.AddSingleton<Settlements>();
        services.AddSingleton<TransactionLocks>();
        services.AddSingleton<AbandonedLockHandler>(provider => provider.GetRequiredService<TransactionLocks>().ClearAsync);
        services.AddSingleton<IConsensus, LockAwareConsensus>();
        services.AddSingleton<TransactionReads>();
        services.AddSingleton<TransactionVotes>();
        services.AddSingleton<StripedKeyLocks>();
        services.AddSingleton<AcknowledgedPuts>();
        services.AddSingleton<GroupCommit>();
        services.AddSingleton<PlainSteps>();
        services.AddSingleton<CommitClock>();
        services.AddSingleton<TransactionWatch>();
        return services.AddSingleton<ITransactions, TransactionClient>();
    }
}
