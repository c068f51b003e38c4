using System.Diagnostics;
using System.Security.Cryptography;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Sends transaction steps to registers, and resolves abandoned transactions. If a lock is held for too long, a waiter tells all
/// participants to refuse further votes for it. If all had already voted, the transaction is committed. Otherwise it can never commit.
/// </summary>
internal sealed class TransactionLocks(ConsensusClient registers, Settlements settlements, CommitMarkerCleanup markers)
{
    /// <summary>
    /// The minimum wait for a lock holder, in milliseconds. A lock normally lasts two or three consensus rounds, and aborting a live holder
    /// only costs it a retry.
    /// </summary>
    private const long MinHolderTimeout = 150;

    private const long MaxHolderTimeout = 3000;
    private const int HolderTimeoutInRounds = 8;

    /// <summary>The window of the moving average, in rounds.</summary>
    private const int AverageWindow = 8;

    private static readonly byte[] Get = RegisterCommand.Get();
    private static readonly byte[] GetResult = TransactionResultStateMachine.Get();
    private readonly BlockingTransactions _blockers = new();
    private double _averageRoundMs;

    /// <summary>
    /// The wait for a lock holder, scaled by the round time. A fixed timeout would abort every attempt on slow links or a busy machine.
    /// </summary>
    private long HolderTimeout =>
        Math.Clamp((long)(HolderTimeoutInRounds * Volatile.Read(ref _averageRoundMs)), MinHolderTimeout, MaxHolderTimeout);

    /// <summary>Creates an attempt with a new random ID.</summary>
    /// <param name="participants">The registers that must vote, in a fixed order.</param>
    /// <param name="count">The number of client transactions in the group.</param>
    public static TransactionLock Create(IReadOnlyList<Participant> participants, int count = 1)
    {
        // Even session numbers are reserved.
        var session = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1;
        return new TransactionLock(new OpId(session, (ulong)count), participants, Write: null);
    }

    /// <summary>Sends a step to registers, and returns their votes. A vote is null if no quorum confirmed it.</summary>
    /// <param name="kind">The step.</param>
    /// <param name="transaction">The transaction.</param>
    /// <param name="participants">The registers to ask, or null for all.</param>
    /// <param name="writes">The planned writes to include, if any.</param>
    public async Task<Vote?[]> SendStepAsync(
        StepKind kind,
        TransactionLock transaction,
        IReadOnlyList<Participant>? participants = null,
        IReadOnlyDictionary<string, PlannedWrite>? writes = null)
    {
        var began = Stopwatch.GetTimestamp();
        participants ??= transaction.Participants;
        var answers = await registers.ExecuteAllAsync([.. participants.Select(each => CommandFor(each, kind, transaction, writes))]);

        // Exclude failed rounds, which measure only the timeout.
        if (Array.TrueForAll(answers, answer => answer.Outcome.Kind == OutcomeKind.Done))
            RecordRoundTime(Stopwatch.GetElapsedTime(began));
        Vote?[] votes = [.. answers.Select(Settlements.VoteIn)];

        // Deal with the transactions that blocked this vote. Reads wait only for write locks, so nothing else would discover a crashed
        // node's read lock.
        if (kind == StepKind.Lock && Array.Exists(votes, vote => vote?.Kind == VoteKind.Busy))
            await Task.WhenAll(votes.Select(vote => vote?.Holder).OfType<TransactionLock>().Select(HandleBlockerAsync));
        return votes;
    }

    /// <summary>
    /// Reads registers from a quorum, with this node's earlier local state of each. An entry is null if the read failed or must wait for a
    /// write lock.
    /// </summary>
    public async Task<(RegisterState Now, RegisterState? Before)?[]> ReadAllAsync(
        IReadOnlyCollection<RegisterKey> keys, Predicate<RegisterKey>? seesUncommitted)
    {
        var answers = await registers.ReadAllAsync([.. keys.Select(key => (key, (ReadOnlyMemory<byte>)GetOf(key)))]);
        return [.. keys.Zip(answers, (key, answer) => StatesIn(answer.Outcome, answer.Before, key, seesUncommitted))];
    }

    /// <summary>Reads a register from a quorum, waiting for any write lock. Returns the state or an error.</summary>
    /// <param name="key">The register.</param>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    /// <param name="seesUncommitted">Skips the wait, because the caller reads uncommitted writes.</param>
    public async Task<(RegisterState? State, string? Error)> ReadAsync(RegisterKey key, Contender contender, bool seesUncommitted = false)
    {
        var backoff = new LockWait(this, contender);
        while (true)
        {
            var outcome = (await registers.ExecuteAsync(key, GetOf(key), new OperationOptions(ReadMode.Linearizable))).Outcome;
            if (outcome.Kind != OutcomeKind.Done || outcome.State is not { } state)
                return (null, outcome.Reason ?? "the register could not be read");

            // The lock's transaction may already be committed and acknowledged, so the stored value may be outdated.
            if (seesUncommitted || state.Locks?.Writer is not { } writer)
                return (state, null);
            if (contender.IsLate)
                return (null, $"a transaction holds '{key}'");
            await backoff.WaitAsync(writer);
        }
    }

    /// <summary>Commits or aborts an abandoned transaction, if enough of its registers answer.</summary>
    public async Task ResolveAsync(TransactionLock transaction)
    {
        BranchProbe.Reached(RareBranch.AbandonedTransactionEnded);

        // Reading the votes would not do. A register without a vote could still get the coordinator's delayed Lock step after the abort.
        var votes = await SendStepAsync(StepKind.Deny, transaction);
        if (Array.TrueForAll(votes, vote => vote?.Kind == VoteKind.Voted))
        {
            await settlements.SettleAsync(transaction);
            return;
        }

        // Without a refusal, the silent registers may all have voted. A later waiter tries again.
        if (!Array.Exists(votes, vote => vote?.Kind is VoteKind.Never or VoteKind.Forgotten))
            return;

        // Schedule the removal of any commit markers too. The transaction may have committed long ago, on a node that crashed while
        // removing them.
        var replies = await SendStepAsync(StepKind.Abort, transaction);
        if (Array.TrueForAll(replies, reply => reply is not null))
            markers.Add(transaction);
    }

    /// <summary>Ends a transaction whose lock or marker keeps a deleted register from being collected.</summary>
    public async Task ClearAsync(TransactionLock transaction)
    {
        await ResolveAsync(transaction);
        await markers.RemoveNowAsync(transaction);
    }

    /// <summary>The command that reads a register which takes part in transactions.</summary>
    public static byte[] GetOf(RegisterKey key) => key.Kind.SequenceEqual(RegisterStateMachine.KindName) ? Get : GetResult;

    private static (RegisterState Now, RegisterState? Before)? StatesIn(
        in Outcome outcome, ReadOnlyMemory<byte> before, RegisterKey key, Predicate<RegisterKey>? seesUncommitted)
    {
        if (outcome is not { Kind: OutcomeKind.Done, State: { } state })
            return null;
        var mustWait = state.Locks?.Writer is not null && seesUncommitted?.Invoke(key) is not true;
        if (mustWait)
            return null;
        return (state, before.IsEmpty ? null : RegisterState.Decode(before));
    }

    private (RegisterKey Key, ReadOnlyMemory<byte> Body) CommandFor(
        Participant participant, StepKind kind, TransactionLock transaction, IReadOnlyDictionary<string, PlannedWrite>? writes)
    {
        var key = new RegisterKey(participant.Key);
        if (writes is not null)
            transaction = transaction with { Write = writes.GetValueOrDefault(participant.Key) };
        var step = new TransactionStep(kind, transaction, participant.Stamp)
        {
            Spent = kind == StepKind.Lock ? markers.TakeAt(participant.Key) : [],
        };
        return (key, step.Encode());
    }

    /// <summary>A race may lose a sample, which is harmless for an average.</summary>
    private void RecordRoundTime(TimeSpan round) =>
        Volatile.Write(ref _averageRoundMs, _averageRoundMs + ((round.TotalMilliseconds - _averageRoundMs) / AverageWindow));

    /// <summary>
    /// Handles a blocking transaction. A lingering one is settled if all registers voted for it, and an overdue one is resolved by force.
    /// </summary>
    private Task HandleBlockerAsync(TransactionLock holder) =>
        _blockers.Observe(holder.Transaction, Environment.TickCount64, HolderTimeout) switch
        {
            BlockerAction.Overdue => ResolveAsync(holder),
            BlockerAction.Lingering when holder.Participants.All(participant => participant.IsWritten) => SettleIfCommittedAsync(holder),
            _ => Task.CompletedTask,
        };

    /// <summary>
    /// Settles a transaction if it has committed. It only reads the votes, so that a transaction that is still collecting them is not
    /// aborted.
    /// </summary>
    private async Task SettleIfCommittedAsync(TransactionLock holder)
    {
        IReadOnlyCollection<RegisterKey> keys = [.. holder.Participants.Select(participant => new RegisterKey(participant.Key))];
        var states = await ReadAllAsync(keys, seesUncommitted: _ => true);
        if (Array.TrueForAll(states, register => register?.Now.Locks?.Find(holder.Transaction) is not null))
            await settlements.SettleAsync(holder);
    }

    /// <summary>The backoff state of an operation that waits for a locked register.</summary>
    internal sealed class LockWait(TransactionLocks locks, Contender contender)
    {
        private const int MinPause = 1;
        private const int MaxPause = 16;
        private int _pause = MinPause;

        /// <summary>Waits one backoff interval, and resolves the holder if it is overdue.</summary>
        public async Task WaitAsync(TransactionLock? holder)
        {
            contender.Lost();
            if (holder is not null)
                await locks.HandleBlockerAsync(holder);
            await Task.Delay(Random.Shared.Next(_pause, 2 * _pause + 1));
            _pause = Math.Min(2 * _pause, MaxPause);
        }
    }
}
