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
internal sealed class TransactionLocks(ConsensusClient registers, Settlements settlements, CommitMarkerCleanup spent)
{
    /// <summary>
    /// The minimum wait for a lock holder, in milliseconds. A lock normally lasts two or three consensus rounds, and aborting a live holder
    /// only costs it a retry.
    /// </summary>
    private const long ShortestPatience = 150;

    private const long LongestPatience = 3000;
    private const int RoundsOfPatience = 8;

    /// <summary>The window of the moving average, in rounds.</summary>
    private const int Remembered = 8;

    private static readonly byte[] Get = RegisterCommand.Get();
    private static readonly byte[] GetResult = TransactionResultStateMachine.Get();
    private readonly BlockingTransactions _holders = new();
    private double _usualRound;

    /// <summary>
    /// The wait for a lock holder, scaled by the round time. A fixed timeout would abort every attempt on slow links or a busy machine.
    /// </summary>
    private long Patience => Math.Clamp((long)(RoundsOfPatience * Volatile.Read(ref _usualRound)), ShortestPatience, LongestPatience);

    /// <summary>Creates an attempt with a new random ID.</summary>
    /// <param name="participants">The registers that must vote, in a fixed order.</param>
    /// <param name="count">The number of client transactions in the group.</param>
    public static TransactionLock Create(IReadOnlyList<Participant> participants, int count = 1) =>
        new(new OpId(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1, (ulong)count), participants, Write: null);

    /// <summary>Sends a step to registers, and returns their votes. A vote is null if no quorum confirmed it.</summary>
    /// <param name="kind">The step.</param>
    /// <param name="transaction">The transaction.</param>
    /// <param name="participants">The registers to ask, or null for all.</param>
    /// <param name="writes">The planned writes to include, if any.</param>
    public async Task<Vote?[]> StepAllAsync(
        StepKind kind,
        TransactionLock transaction,
        IReadOnlyList<Participant>? participants = null,
        IReadOnlyDictionary<string, PlannedWrite>? writes = null)
    {
        var began = Stopwatch.GetTimestamp();
        var answers = await registers.ExecuteAllAsync([.. (participants ?? transaction.Participants).Select(participant => (
            new RegisterKey(participant.Key),
            (ReadOnlyMemory<byte>)new TransactionStep(
                kind, writes is null ? transaction : transaction with { Write = writes.GetValueOrDefault(participant.Key) }, participant.Stamp)
            {
                Spent = kind == StepKind.Lock ? spent.TakeAt(participant.Key) : [],
            }.Encode()))]);
        // Exclude failed rounds, which measure only the timeout. A race may lose a sample, which is harmless for an average.
        if (Array.TrueForAll(answers, answer => answer.Outcome.Kind == OutcomeKind.Done))
            Volatile.Write(ref _usualRound, _usualRound + ((Stopwatch.GetElapsedTime(began).TotalMilliseconds - _usualRound) / Remembered));
        Vote?[] votes = [.. answers.Select(Settlements.VoteIn)];

        // Deal with the transactions that blocked this vote. Reads wait only for write locks, so nothing else would discover a crashed
        // node's read lock.
        if (kind == StepKind.Lock && Array.Exists(votes, vote => vote?.Kind == VoteKind.Busy))
            await Task.WhenAll(votes.Select(vote => vote?.Holder).OfType<TransactionLock>().Select(MeetAsync));
        return votes;
    }

    /// <summary>
    /// Reads registers from a quorum, with this node's earlier local state of each. An entry is null if the read failed or must wait for a
    /// write lock.
    /// </summary>
    public async Task<(RegisterState Now, RegisterState? Before)?[]> ReadAllAsync(IReadOnlyCollection<RegisterKey> keys, Predicate<RegisterKey>? isPlanSeen) =>
        [.. keys.Zip(await registers.ReadAllAsync([.. keys.Select(key => (key, (ReadOnlyMemory<byte>)GetOf(key)))]), (key, answer) =>
            answer.Outcome is { Kind: OutcomeKind.Done, State: { } state } && (state.Locks?.Writer is null || isPlanSeen?.Invoke(key) is true)
                ? (state, answer.Before.IsEmpty ? null : RegisterState.Decode(answer.Before))
                : default((RegisterState, RegisterState?)?))];

    /// <summary>Reads a register from a quorum, waiting for any write lock. Returns the state or an error.</summary>
    /// <param name="key">The register.</param>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    /// <param name="isPlanSeen">Skips the wait, because the caller reads uncommitted writes.</param>
    public async Task<(RegisterState? State, string? Error)> ReadAsync(RegisterKey key, Contender contender, bool isPlanSeen = false)
    {
        for (var wait = new LockWait(this, contender); ;)
        {
            var outcome = (await registers.ExecuteAsync(key, GetOf(key), new OperationOptions(ReadMode.Linearizable))).Outcome;
            if (outcome.Kind != OutcomeKind.Done || outcome.State is not { } state)
                return (null, outcome.Reason ?? "the register could not be read");
            if (isPlanSeen || state.Locks?.Writer is not { } writer)
                return (state, null);
            if (contender.IsLate)
                return (null, $"a transaction holds '{key}'");
            await wait.ForAsync(writer);
        }
    }

    /// <summary>Commits or aborts an abandoned transaction, if enough of its registers answer.</summary>
    public async Task EndAsync(TransactionLock transaction)
    {
        BranchProbe.Reached(RareBranch.AbandonedTransactionEnded);
        var votes = await StepAllAsync(StepKind.Deny, transaction);
        if (Array.TrueForAll(votes, vote => vote?.Kind == VoteKind.Voted))
        {
            await settlements.SettleAsync(transaction);
        }
        else if (Array.Exists(votes, vote => vote?.Kind is VoteKind.Never or VoteKind.Forgotten)
            && Array.TrueForAll(await StepAllAsync(StepKind.Abort, transaction), vote => vote is not null))
        {
            // Schedule the removal of any commit markers too. The transaction may have committed long ago, on a node that crashed while
            // removing them.
            spent.Add(transaction);
        }
    }

    /// <summary>
    /// Handles a blocking transaction. A lingering one is settled if all registers voted for it, and an overdue one is resolved by force.
    /// </summary>
    private Task MeetAsync(TransactionLock holder) => _holders.Meet(holder.Transaction, Environment.TickCount64, Patience) switch
    {
        BlockerAction.Overdue => EndAsync(holder),
        BlockerAction.Lingering when holder.Participants.All(participant => participant.IsWritten) => SettleIfCommittedAsync(holder),
        _ => Task.CompletedTask,
    };

    /// <summary>
    /// Settles a transaction if it has committed. It only reads the votes, so that a transaction that is still collecting them is not
    /// aborted.
    /// </summary>
    private async Task SettleIfCommittedAsync(TransactionLock holder)
    {
        var read = await ReadAllAsync([.. holder.Participants.Select(participant => new RegisterKey(participant.Key))], isPlanSeen: _ => true);
        if (Array.TrueForAll(read, register => register?.Now.Locks?.Find(holder.Transaction) is not null))
            await settlements.SettleAsync(holder);
    }

    /// <summary>The command that reads a register which takes part in transactions.</summary>
    public static byte[] GetOf(RegisterKey key) => key.Kind.SequenceEqual(RegisterStateMachine.KindName) ? Get : GetResult;

    /// <summary>The backoff state of an operation that waits for a locked register.</summary>
    internal sealed class LockWait(TransactionLocks locks, Contender contender)
    {
        private const int ShortestPause = 1;
        private const int LongestPause = 16;
        private int _pause = ShortestPause;

        /// <summary>Waits one backoff interval, and resolves the holder if it is overdue.</summary>
        public async Task ForAsync(TransactionLock? holder)
        {
            contender.Lost();
            if (holder is not null)
                await locks.MeetAsync(holder);
            await Task.Delay(Random.Shared.Next(_pause, 2 * _pause + 1));
            _pause = Math.Min(2 * _pause, LongestPause);
        }
    }
}
