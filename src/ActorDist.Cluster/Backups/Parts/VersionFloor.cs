using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Reads and raises the version floor. New registers start above it, so versions keep rising after tombstones are collected. Without it, a
/// restored cluster would reissue the fencing tokens of deleted registers and ignore their idempotency records.
/// </summary>
/// <param name="engine">The node's engine.</param>
/// <param name="timeout">The timeout of one tombstone collection.</param>
internal sealed class VersionFloor(ReplicaEngine engine, TimeSpan timeout)
{
    private const int Attempts = 3;
    private const long Gap = ClockVersion.Lowest;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    // A register that is never written, because no idempotency key hashes to its ID. Reading its version gives the floor.
    private static readonly RegisterKey NeverWritten = KeyRecordStateMachine.KeyOf(new OpId(0, 0));
    private static readonly RegisterKey Carrier = KeyRecordStateMachine.KeyOf(new OpId(0, 1));
    private readonly RegisterStates _states = new(engine, timeout);

    /// <summary>Reads the floor from a majority.</summary>
    public async Task<long> ReadAsync() => (await _states.ReadAsync(NeverWritten)).Version;

    /// <summary>
    /// A version that the lost cluster cannot have reached after its backup. If the clock is behind, 2^40 versions are skipped instead.
    /// </summary>
    public static long Above(long highestInBackup, DateTimeOffset now)
    {
        var clock = ClockVersion.At(now.ToUnixTimeMilliseconds() * 1000);
        return clock > Math.Max(highestInBackup, Gap) ? clock : highestInBackup + Gap;
    }

    /// <summary>Raises the floor by writing a tombstone with the given version and collecting it.</summary>
    /// <exception cref="BackupException">A replica does not take part.</exception>
    public async Task RaiseAsync(long version, CancellationToken cancellation)
    {
        using var timer = new PeriodicTimer(Interval);
        for (var attempt = 0; await ReadAsync() < version; attempt++)
        {
            if (attempt == Attempts)
            {
                throw new BackupException(
                    "Nothing was restored: raising the versions above those of the lost cluster requires every replica. "
                    + "Start the one that is down, or replace it, and restore again.");
            }

            await _states.RestoreAsync(Carrier, RegisterState.Absent(version), isOfThisCluster: true);
            await engine.CallAsync((own, now) => own.Replica!.Collect(now, [Carrier], now + (long)timeout.TotalMilliseconds, own.Outbox));
            while (await engine.CallAsync((own, _) => own.Replica!.CollectionStatus.Phase) is CollectionPhase.Confirming or CollectionPhase.RaisingFloor)
                await timer.WaitForNextTickAsync(cancellation);
        }
    }
}
