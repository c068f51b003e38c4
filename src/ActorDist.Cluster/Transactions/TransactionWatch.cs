using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Cluster.Transactions;

/// <summary>Waits for a change in a transaction's read set.</summary>
internal sealed class TransactionWatch(IRegisterWatch watch)
{
    private static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(30);
    private static readonly byte[] Get = RegisterCommand.Get();

    /// <summary>Waits until one of the registers differs from the version that was read.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled, or the node stops.</exception>
    public async Task ChangedAsync(IReadOnlyCollection<TransactionRead> reads, CancellationToken cancellation)
    {
        using var others = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        try
        {
            await await Task.WhenAny(reads.Select(read => ChangedAsync(read, others.Token)));
        }
        finally
        {
            await others.CancelAsync();
        }
    }

    /// <summary>
    /// Waits for one register to change. The watch starts from its current state, because an absent register reads as version 0 but may
    /// have a higher stored version.
    /// </summary>
    private async Task ChangedAsync(TransactionRead read, CancellationToken cancellation)
    {
        var known = read.Version == 0 ? -1 : read.Version;
        while (true)
        {
            if (await watch.NextAsync(TransactionPlan.Key(read.Key), known, Get, PollTimeout, cancellation) is not { } current)
                continue;
            var visibleVersion = current.Exists ? current.Version : 0;
            if (visibleVersion != read.Version)
                return;
            known = current.Version;
        }
    }
}
