using System.Runtime.CompilerServices;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Receipts;
using ActorDist.Core.Transactions;
using Google.Protobuf;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Registers of every kind: those of people, locks and queues, scaling groups, what was done under a name. Each is read as one chosen state.</summary>
/// <param name="consensus">Lists them, and waits for transactions.</param>
/// <param name="engine">The node's engine.</param>
/// <param name="options">Knows the kinds.</param>
/// <param name="book">Knows how time goes for receipts, and counts them.</param>
/// <param name="time">Says when something is restored.</param>
internal sealed class RegisterPart(IConsensus consensus, ReplicaEngine engine, EngineOptions options, ReceiptBook book, TimeProvider time) : IBackupPart
{
    private const int Page = 1000;
    private const int AtOnce = 64;
    private const int Attempts = 5;
    private static readonly string ClusterKind = new ConfigurationStateMachine().Kind;
    private readonly RegisterStates _states = new(engine, options.Settings.OperationTimeout);

    /// <inheritdoc/>
    public int RestoresAtOnce => 256;

    /// <inheritdoc/>
    public async IAsyncEnumerable<Schema.Entry> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        // Receipts last: a register forgets a key once its receipt is written, so the one or the other has it.
        var kinds = options.Machines.Kinds.OrderBy(kind => kind is ReceiptStateMachine.KindName).ThenBy(kind => kind, StringComparer.Ordinal);
        foreach (var kind in kinds.Where(kind => !IsOwnToCluster(kind)))
        {
            for (var after = ""; await ListAsync(kind, after) is { Count: > 0 } keys; after = keys[^1].Text[(kind.Length + 1)..])
            {
                foreach (var some in keys.Chunk(AtOnce))
                {
                    cancellation.ThrowIfCancellationRequested();
                    var states = await Task.WhenAll(some.Select(ReadSettledAsync));

                    // A deleted one has its last version and its idempotency keys.
                    foreach (var (key, state) in some.Zip(states).Where(pair => pair.Second is { Version: > 0 } or { Operations.IsEmpty: false }))
                        yield return new Schema.Entry { Register = new Schema.Register { Key = key.Text, State = UnsafeByteOperations.UnsafeWrap(state!.Encode()) } };
                }
            }
        }
    }

    /// <inheritdoc/>
    public bool Has(Schema.Entry entry) => entry.Register is not null;

    /// <inheritdoc/>
    public void Check(Schema.Entry entry)
    {
        var (key, state) = Decode(entry);
        var machine = MachineOf(key);
        if (state.Exists)
            machine.InAnotherCluster(state.Content, nowMs: 0);
    }

    /// <inheritdoc/>
    public async Task<bool> RestoreAsync(Schema.Entry entry, BackupOrigin origin, CancellationToken cancellation)
    {
        var (key, state) = Decode(entry);

        // Another cluster's versions do not compare with this one's: a register that was deleted here since could not be told from one that was never restored.
        if (origin is BackupOrigin.RestoredBefore || IsOwnToCluster(key.Kind))
            return false;
        if (origin is BackupOrigin.OtherCluster && state.Exists)
        {
            state = key.Kind is ReceiptStateMachine.KindName or TransactionResultStateMachine.KindName ? await WrittenNowAsync(key, state)
                : state.With(MachineOf(key).InAnotherCluster(state.Content, time.GetUtcNow().ToUnixTimeMilliseconds()));
        }

        var chosen = await _states.RestoreAsync(key, state, origin is BackupOrigin.ThisCluster);
        return chosen is not null && chosen.Exists == state.Exists && chosen.Content.Span.SequenceEqual(state.Content.Span);
    }

    /// <summary>The set of replicas and the count of periods belong to the cluster and not to what it keeps.</summary>
    private static bool IsOwnToCluster(ReadOnlySpan<char> kind) => kind.SequenceEqual(ClusterKind) || kind is ReceiptLedgerStateMachine.KindName;

    private static (RegisterKey Key, RegisterState State) Decode(Schema.Entry entry) => RegisterKey.TryParse(entry.Register.Key, out var key, out var error)
        ? (key, RegisterState.Decode(entry.Register.State.Memory))
        : throw new FormatException(error);

    private IStateMachine MachineOf(RegisterKey key) =>
        options.Machines.TryGet(key.Kind, out var machine) ? machine : throw new FormatException($"registers of kind '{key.Kind}' are not known to this version");

    /// <summary>Each cluster counts periods from its own beginning: by another's, a receipt could be taken for old and be removed at once.</summary>
    private async Task<RegisterState> WrittenNowAsync(RegisterKey key, RegisterState state)
    {
        var period = await book.PeriodAsync();
        if (period < 0)
            throw new BackupException($"Register {key} cannot be written. Try again when a majority of the replicas answers.");
        book.Wrote(1);
        return state.With(key.Kind is ReceiptStateMachine.KindName
            ? (Receipt.Decode(state.Content) with { Period = period }).Encode()
            : (TransactionResult.Decode(state.Content) with { Period = period }).Encode());
    }

    private async Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after)
    {
        try
        {
            return await consensus.ListAsync(kind, after, Page);
        }
        catch (QuorumUnavailableException e)
        {
            throw new BackupException($"The registers cannot be listed: {e.Message}", e);
        }
    }

    /// <summary>
    /// A transaction that is about to change a register may have been acknowledged, and a lock is not restored: the state is one after that transaction. The next one has
    /// voted since the backup began.
    /// </summary>
    private async Task<RegisterState?> ReadSettledAsync(RegisterKey key)
    {
        var state = await _states.ReadAsync(key);
        var writer = state?.Locks?.Writer?.Transaction;
        for (var attempt = 0; writer is not null && state?.Locks?.Writer?.Transaction == writer; attempt++)
        {
            if (attempt == Attempts)
                throw new BackupException($"Register {key} is held by a transaction that could not be ended. Try again when a majority of the replicas answers.");
            await consensus.ExecuteAsync(key, TransactionLocks.GetOf(key), new OperationOptions(ReadMode.Linearizable));
            state = await _states.ReadAsync(key);
        }

        return state;
    }
}
