using System.Diagnostics;
using System.Security.Cryptography;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.GivingWay;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Presents steps of transactions to registers, and ends transactions whose coordinator does not: whoever meets a lock for too long asks all that take
/// part not to vote any more. If all had, the transaction is committed; else it never will be.
/// </summary>
/// <param name="registers">The registers.</param>
/// <param name="settlements">Has them apply what is committed.</param>
/// <param name="spent">What is left of transactions that are over.</param>
internal sealed class TransactionLocks(ConsensusClient registers, Settlements settlements, SpentMarks spent)
{
    /// <summary>A lock stands for two or three rounds of consensus. Whoever holds one for longer may be dead, and loses nothing but another try.</summary>
    private const long ShortestPatience = 150;

    private const long LongestPatience = 3000;
    private const int RoundsOfPatience = 8;

    /// <summary>How many rounds the average remembers.</summary>
    private const int Remembered = 8;

    private static readonly byte[] Get = RegisterCommand.Get();
    private static readonly byte[] GetResult = TransactionResultStateMachine.Get();
    private readonly MetHolders _holders = new();
    private double _usualRound;

    /// <summary>How long a holder is waited for: over slow links, or on a busy machine, whoever is ended too soon is ended again and again.</summary>
    private long Patience => Math.Clamp((long)(RoundsOfPatience * Volatile.Read(ref _usualRound)), ShortestPatience, LongestPatience);

    /// <summary>A new attempt, which no register has met.</summary>
    /// <param name="participants">All that must vote, always in one order.</param>
    /// <param name="count">How many transactions of clients it is.</param>
    public static TransactionLock Create(IReadOnlyList<Participant> participants, int count = 1) =>
        new(new OpId(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1, (ulong)count), participants, Write: null);

    /// <summary>The registers' answers to a step; null for one of which no quorum said how it ended.</summary>
    /// <param name="kind">The step.</param>
    /// <param name="transaction">Whose.</param>
    /// <param name="participants">Who is asked; all where it is null.</param>
    /// <param name="writes">What becomes of those that are written, where they are told.</param>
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
        // What no quorum answered tells how long one waits, not how long a round takes. Two at once may lose one of their times: it is an average.
        if (Array.TrueForAll(answers, answer => answer.Outcome.Kind == OutcomeKind.Done))
            Volatile.Write(ref _usualRound, _usualRound + ((Stopwatch.GetElapsedTime(began).TotalMilliseconds - _usualRound) / Remembered));
        Vote?[] votes = [.. answers.Select(Settlements.VoteIn)];

        // Reads wait for writers only, so the lock of a reader whose node has died is met by nothing but votes.
        if (kind == StepKind.Lock && Array.Exists(votes, vote => vote?.Kind == VoteKind.Busy))
            await Task.WhenAll(votes.Select(vote => vote?.Holder).OfType<TransactionLock>().Select(MeetAsync));
        return votes;
    }

    /// <summary>
    /// Registers that no transaction is about to change, as a quorum knows them, with what this node knew of them before it asked for the first;
    /// null for one that must be waited for, or could not be read.
    /// </summary>
    public async Task<(RegisterState Now, RegisterState? Before)?[]> ReadAllAsync(IReadOnlyCollection<RegisterKey> keys, Predicate<RegisterKey>? isPlanSeen) =>
        [.. keys.Zip(await registers.ReadAllAsync([.. keys.Select(key => (key, (ReadOnlyMemory<byte>)GetOf(key)))]), (key, answer) =>
            answer.Outcome is { Kind: OutcomeKind.Done, State: { } state } && (state.Locks?.Writer is null || isPlanSeen?.Invoke(key) is true)
                ? (state, answer.Before.IsEmpty ? null : RegisterState.Decode(answer.Before))
                : default((RegisterState, RegisterState?)?))];

    /// <summary>A register that no transaction is about to change, as a quorum knows it; or why it is not known.</summary>
    /// <param name="key">The register.</param>
    /// <param name="contender">Who tries, and for how long.</param>
    /// <param name="isPlanSeen">It may be about to be changed: the caller takes the plan for done.</param>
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

    /// <summary>Ends a transaction in its coordinator's place, as far as its registers answer.</summary>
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
            // It holds no lock anywhere. It may be one that was committed long ago, whose node died when some registers had forgotten it and others not.
            spent.Add(transaction);
        }
    }

    /// <summary>A transaction is in somebody's way. When it is met again it is settled, where all have voted for it; past the patience it is ended.</summary>
    private Task MeetAsync(TransactionLock holder) => _holders.Meet(holder.Transaction, Environment.TickCount64, Patience) switch
    {
        Meeting.Overdue => EndAsync(holder),
        Meeting.Lingering when holder.Participants.All(participant => participant.IsWritten) => SettleIfCommittedAsync(holder),
        _ => Task.CompletedTask,
    };

    /// <summary>Only looks at the votes, so that one that is still gathering them loses nothing.</summary>
    private async Task SettleIfCommittedAsync(TransactionLock holder)
    {
        var read = await ReadAllAsync([.. holder.Participants.Select(participant => new RegisterKey(participant.Key))], isPlanSeen: _ => true);
        if (Array.TrueForAll(read, register => register?.Now.Locks?.Find(holder.Transaction) is not null))
            await settlements.SettleAsync(holder);
    }

    /// <summary>The command that reads a register which takes part in transactions.</summary>
    public static byte[] GetOf(RegisterKey key) => key.Kind.SequenceEqual(RegisterStateMachine.KindName) ? Get : GetResult;

    /// <summary>Somebody who waits for a register.</summary>
    internal sealed class LockWait(TransactionLocks locks, Contender contender)
    {
        private const int ShortestPause = 1;
        private const int LongestPause = 16;
        private int _pause = ShortestPause;

        /// <summary>Waits for a moment; ends the transaction where it has stood in the way for long.</summary>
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
