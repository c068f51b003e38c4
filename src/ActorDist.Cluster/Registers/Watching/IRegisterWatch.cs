using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Watching;

/// <summary>
/// Waits for changes to registers of any kind. The proposer notifies watchers, and a quiet register is polled once a second in case a
/// notification is lost. Intermediate states may be skipped, but versions never decrease.
/// </summary>
public interface IRegisterWatch
{
    /// <summary>Waits until a register's version exceeds a known one.</summary>
    /// <param name="key">The register.</param>
    /// <param name="after">The last known version, or -1 to get the current state.</param>
    /// <param name="read">An encoded read command for the register's kind. Its reply is discarded.</param>
    /// <param name="patience">The maximum wait.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <returns>The chosen state. Null on timeout or if no quorum answered.</returns>
    /// <exception cref="OperationCanceledException">The wait was cancelled, or the node is stopping.</exception>
    Task<Snapshot?> NextAsync(
        RegisterKey key, long after, ReadOnlyMemory<byte> read, TimeSpan patience, CancellationToken cancellation);

    /// <summary>
    /// Waits for a newer state, and may skip states that the predicate rejects. This avoids waking many waiters. The predicate must be
    /// fast.
    /// </summary>
    Task<Snapshot?> NextAsync(
        RegisterKey key, long after, ReadOnlyMemory<byte> read, Func<Snapshot, bool> matters, TimeSpan patience, CancellationToken cancellation) =>
        NextAsync(key, after, read, patience, cancellation);
}
