using System.Diagnostics;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;
using static ActorDist.Cluster.Transactions.TransactionLocks;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Makes plain operations respect transaction locks. A write waits until its register is unlocked. A linearizable read waits for a write
/// lock, because its transaction may already be committed.
/// </summary>
internal sealed class LockAwareConsensus(
    IdempotentOperations operations, TransactionLocks locks, WritePriority priority, RegisterSettings settings) : IConsensus
{
    /// <inheritdoc/>
    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => operations.ListAsync(kind, after, limit);

    /// <inheritdoc/>
    public Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request) =>
        operations.FindReplyAsync(key, read, idempotencyKey, request);

    /// <inheritdoc/>
    public async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        if (options.Read is null)
            await priority.GiveAsync(key);
        var answer = await operations.ExecuteAsync(key, body, options);
        if (MustWait(answer.Outcome, options.Read))
            return await RetryUntilUnlockedAsync(key, body, options, answer);
        return answer;
    }

    private static bool MustWait(in Outcome outcome, ReadMode? read) =>
        outcome.Name == NameVerdict.Locked || (read == ReadMode.Linearizable && outcome.State?.Locks?.Writer is not null);

    private static TransactionLock? HolderIn(in Outcome outcome) =>
        outcome.Name == NameVerdict.Locked ? Vote.Decode(outcome.Reply).Holder : outcome.State!.Locks!.Writer;

    private async Task<ConsensusAnswer> RetryUntilUnlockedAsync(
        RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options, ConsensusAnswer answer)
    {
        var began = Stopwatch.GetTimestamp();
        using var contender = new Contender(priority, [key], settings.OperationTimeout);
        var backoff = new LockWait(locks, contender);
        while (MustWait(answer.Outcome, options.Read))
        {
            if (contender.IsLate)
            {
                var held = new Outcome(OutcomeKind.Failed, null, default, $"a transaction holds '{key}'; nothing was done");
                return RegisterMetrics.GivenUp(began, answer with { Outcome = held }, options.Read is not null);
            }

            await backoff.WaitAsync(HolderIn(answer.Outcome));
            answer = await operations.ExecuteAsync(key, body, options);
        }

        return answer;
    }
}
