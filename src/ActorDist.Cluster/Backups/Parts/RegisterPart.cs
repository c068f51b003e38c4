using System.Runtime.CompilerServices;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.Transactions;
using Google.Protobuf;
using static ActorDist.Cluster.Backups.Parts.RegisterConflicts;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Backs up and restores registers of every kind: user values, recipes, scaling groups and idempotency records. Each register is read as
/// one state chosen by consensus.
/// </summary>
internal sealed class RegisterPart(
    IConsensus consensus, ReplicaEngine engine, EngineOptions options, IdempotencyStore keyStore, TimeProvider time) : IBackupPart
{
    private const int Page = 1000;
    private const int AtOnce = 64;
    private const int Attempts = 20;
    private static readonly string ClusterKind = new ConfigurationStateMachine().Kind;
    private readonly RegisterStates _states = new(engine, options.Settings.OperationTimeout);

    /// <inheritdoc/>
    public int RestoresAtOnce => 256;

    /// <summary>Describe the effects of restored registers for a dry run.</summary>
    public IEnumerable<IRestorePreview> Previews { get; init; } = [];

    /// <summary>A client that works while the node awaits a restore.</summary>
    public IConsensus? Ungated { get; init; }

    /// <summary>The entry for a register, or null if a backup omits it. A tombstone has a version and idempotency records.</summary>
    public static Schema.Entry? EntryOf(RegisterKey key, RegisterState state) =>
        IsOwnToCluster(key.Kind) || state is { Version: 0, Operations.IsEmpty: true }
            ? null
            : new() { Register = new Schema.Register { Key = key.Text, State = UnsafeByteOperations.UnsafeWrap(state.Encode()) } };

    /// <inheritdoc/>
    public bool Has(Schema.Entry entry) => entry.Register is not null;

    /// <inheritdoc/>
    public bool HasValue(Schema.Entry entry) => Decode(entry).State.Exists;

    /// <inheritdoc/>
    public void Check(Schema.Entry entry)
    {
        var (key, state) = Decode(entry);
        InThisCluster(MachineOf(key), state, period: 0);
    }

    /// <inheritdoc/>
    public async Task<Conflict> ConflictAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        var (key, state) = Decode(entry);
        return IsOwnToCluster(key.Kind) ? Conflict.None : RegisterConflicts.Of(MachineOf(key), state, await ReadSettledAsync(key), plan.Options);
    }

    /// <inheritdoc/>
    public async Task<RestoreAction> RestoreAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation)
    {
        var (key, state) = Decode(entry);
        if (IsOwnToCluster(key.Kind))
            return RestoreAction.Keep;

        // If this backup was restored before, do not import its register states again. That could bring back a register deleted since then,
        // which looks the same as one that was never restored.
        var mayAdopt = plan.Origin is not BackupOrigin.RestoredBefore;
        if (!plan.Options.Compares)
            return mayAdopt && await AdoptAsync(key, state, plan) ? RestoreAction.Create : RestoreAction.Keep;

        var (current, machine) = (await ReadSettledAsync(key), MachineOf(key));
        var change = HasSameValue(current, state) ? RestoreAction.None : current.Exists ? RestoreAction.Replace : RestoreAction.Create;
        var trial = new StateEvaluation(current, machine);
        trial.Restore(state, plan.Origin is BackupOrigin.ThisCluster);
        if (mayAdopt && trial.Changed && (plan.Options.DryRun || await AdoptAsync(key, state, plan)))
            return change;
        var mayReplace = state.Exists && plan.Options.Replaces(current.Exists) && IsReplaceable(machine);
        if (change is RestoreAction.None)
        {
            // Write the idempotency records even though the value matches, because an interrupted overwrite may have written only the
            // value.
            if (mayReplace && plan is { Origin: BackupOrigin.OtherCluster, Options.DryRun: false })
                await WriteKeyRecordsAsync(key, state);
            return change;
        }

        if (!mayReplace)
            return RestoreAction.Keep;
        return plan.Options.DryRun || await OverwriteAsync(key, RestoredLeases.WithoutLeases(machine, state), plan) ? change : RestoreAction.Keep;
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> EffectsAsync(Schema.Entry entry, CancellationToken cancellation)
    {
        var (key, state) = Decode(entry);
        var effects = await Task.WhenAll(Previews.Where(_ => state.Exists).Select(one => one.EffectsAsync(key, state.Content, cancellation)));
        return [.. effects.SelectMany(lines => lines)];
    }

    /// <summary>Call it after the registers are saved, so that it covers every tombstone that the backup lacks.</summary>
    public async Task<long> ReadKeyHorizonAsync() => KeyHorizonStateMachine.HorizonIn(await _states.ReadAsync(KeyHorizonStateMachine.Key));

    /// <summary>Keeps a late write from recreating a register that the lost cluster had deleted and collected.</summary>
    public async Task RaiseKeyHorizonAsync(long horizon)
    {
        if (horizon == 0)
            return;
        var raised = await (Ungated ?? consensus).ExecuteAsync(KeyHorizonStateMachine.Key, KeyHorizonStateMachine.Raise(horizon), default);
        if (raised.Outcome.Kind != OutcomeKind.Done)
            throw new BackupException($"Nothing was restored: {raised.Outcome.Reason}. Try again when a majority of the replicas answers.");
    }

    /// <summary>Raises the versions of registers written before the restore. The version floor applies only to new registers.</summary>
    public async Task RaiseVersionsAsync(long version, CancellationToken cancellation)
    {
        await foreach (var keys in KeysAsync(options.Machines.Kinds.Where(kind => !HasPeriod(kind)), cancellation))
            await Task.WhenAll(keys.Select(key => RaiseAsync(key, version)));
    }

    /// <summary>
    /// Sessions opened before the restore may hold tokens below those of the lost cluster. Like restored sessions, they can no longer be
    /// renewed, and keep their locks for one lease so that their holders can stop first.
    /// </summary>
    public async Task RevokeSessionsAsync(CancellationToken cancellation)
    {
        await foreach (var keys in KeysAsync(options.Machines.Kinds.Where(kind => kind is SessionMachine.KindName), cancellation))
        {
            await Task.WhenAll(keys.Select(key => UpdateAsync(key, async current =>
            {
                var revoked = InThisCluster(MachineOf(key), current, period: 0);
                return HasSameValue(current, revoked) || HasSameValue(await _states.ReplaceAsync(key, revoked, current.Version, 0), revoked);
            })));
        }
    }

    /// <summary>Lists the keys of existing registers, except those whose content is tied to sessions.</summary>
    public async IAsyncEnumerable<string> ExistingAsync(IEnumerable<string> exceptKinds, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (var keys in KeysAsync(options.Machines.Kinds.Except(exceptKinds, StringComparer.Ordinal), cancellation))
        {
            foreach (var (key, state) in keys.Zip(await Task.WhenAll(keys.Select(ReadSettledAsync))))
            {
                if (state.Exists && !IsLeased(MachineOf(key)))
                    yield return key.Text;
            }
        }
    }

    /// <summary>The sessions in a recipe, for <see cref="EvictOrphansAsync"/>.</summary>
    public IEnumerable<(RegisterKey, string)> LeasesIn(RegisterKey key, RegisterState state) =>
        SessionEnd.SessionsIn(MachineOf(key), state.Content).Select(session => (key, session));

    /// <summary>Removes sessions that no longer exist from recipes. Call it after all registers are restored.</summary>
    public Task EvictOrphansAsync(IEnumerable<(RegisterKey Recipe, string Session)> leases, CancellationToken cancellation) =>
        Parallel.ForEachAsync(
            leases,
            new ParallelOptions
            {
                // Use at most half of a register's queue. Many sessions share one register, and clients need the rest of its queue.
                MaxDegreeOfParallelism = Math.Clamp(options.Settings.MaxWaiting / 2, 1, AtOnce),
                CancellationToken = cancellation,
            },
            async (lease, _) => await RestoredLeases.EvictIfOrphanedAsync(Ungated ?? consensus, _states, lease.Recipe, lease.Session));

    private static bool HasPeriod(ReadOnlySpan<char> kind) =>
        kind is KeyRecordStateMachine.KindName or TransactionResultStateMachine.KindName;

    /// <summary>Whether the kind is cluster metadata, which backups omit: the replica set, or a clock of idempotency keys.</summary>
    private static bool IsOwnToCluster(ReadOnlySpan<char> kind) =>
        kind.SequenceEqual(ClusterKind) || kind is KeyLedgerStateMachine.KindName or KeyHorizonStateMachine.KindName;

    private static (RegisterKey Key, RegisterState State) Decode(Schema.Entry entry) => RegisterKey.TryParse(entry.Register.Key, out var key, out var error)
        ? (key, RegisterState.Decode(entry.Register.State.Memory))
        : throw new FormatException(error);

    private IStateMachine MachineOf(RegisterKey key) =>
        options.Machines.TryGet(key.Kind, out var machine) ? machine : throw new FormatException($"registers of kind '{key.Kind}' are not known to this version");

    /// <summary>
    /// Adapts a state from another cluster. Each cluster numbers its own retention periods, so a receipt with a foreign period could expire
    /// immediately.
    /// </summary>
    private RegisterState InThisCluster(IStateMachine machine, RegisterState state, long period) => !state.Exists ? state : state.With(
        machine.Kind switch
        {
            KeyRecordStateMachine.KindName => (KeyRecord.Decode(state.Content) with { Period = period }).Encode(),
            TransactionResultStateMachine.KindName => (TransactionResult.Decode(state.Content) with { Period = period }).Encode(),
            _ => machine.InAnotherCluster(state.Content, time.GetUtcNow().ToUnixTimeMilliseconds()),
        });

    /// <summary>Restores a whole state unless the cluster has a newer one. Returns whether the register has its value.</summary>
    private async Task<bool> AdoptAsync(RegisterKey key, RegisterState state, RestorePlan plan)
    {
        if (plan.Origin is BackupOrigin.OtherCluster && state.Exists)
        {
            var period = await keyStore.PeriodAsync();
            if (period < 0)
                throw new BackupException($"Register {key} cannot be written. Try again when a majority of the replicas answers.");
            if (key.Kind is KeyRecordStateMachine.KindName)
                keyStore.Count(KeyRecord.Decode(state.Content).Request);
            else if (key.Kind is TransactionResultStateMachine.KindName)
                keyStore.Count(TransactionResult.Decode(state.Content).Request);
            state = InThisCluster(MachineOf(key), state, period);
        }

        return HasSameValue(await _states.RestoreAsync(key, state, plan.Origin is BackupOrigin.ThisCluster), state);
    }

    /// <summary>Writes the backup's value as a new version. Returns false if a client has just recreated a key that was to be undeleted.</summary>
    private async Task<bool> OverwriteAsync(RegisterKey key, RegisterState state, RestorePlan plan)
    {
        var (isWritten, version) = (false, Math.Max(state.Version, plan.MinVersion));
        await UpdateAsync(key, async current => !plan.Options.Replaces(current.Exists)
            || (isWritten = HasSameValue(await _states.ReplaceAsync(key, state, current.Version, version), state)));
        if (isWritten && plan.Origin is not BackupOrigin.ThisCluster)
            await WriteKeyRecordsAsync(key, state);
        return isWritten;
    }

    /// <summary>Stores the backup's idempotency records as receipts, because an overwritten register keeps its own records.</summary>
    private async Task WriteKeyRecordsAsync(RegisterKey key, RegisterState state)
    {
        if ((await keyStore.WriteAsync([.. state.Keyed])).Length < state.Keyed.Count())
            throw new BackupException($"The idempotency records of {key} cannot be written. Check the majority and actordist.idempotency.max-keys.");
    }

    private Task RaiseAsync(RegisterKey key, long version) => UpdateAsync(key, async current =>
        current.Version >= version || (await _states.ReplaceAsync(key, current, current.Version, version)).Version >= version);

    /// <summary>A compare-and-swap loop.</summary>
    private async Task UpdateAsync(RegisterKey key, Func<RegisterState, Task<bool>> tryAsync)
    {
        for (var attempt = 1; !await tryAsync(await ReadSettledAsync(key)); attempt++)
        {
            if (attempt == Attempts)
                throw new BackupException($"Register {key} keeps changing or is locked. Stop its clients, then restore again.");
        }
    }

    private async IAsyncEnumerable<RegisterKey[]> KeysAsync(IEnumerable<string> kinds, [EnumeratorCancellation] CancellationToken cancellation)
    {
        foreach (var kind in kinds.Where(kind => !IsOwnToCluster(kind)))
        {
            for (var after = ""; await ListAsync(kind, after) is { Count: > 0 } keys; after = keys[^1].Text[(kind.Length + 1)..])
            {
                foreach (var some in keys.Chunk(AtOnce))
                {
                    cancellation.ThrowIfCancellationRequested();
                    yield return some;
                }
            }
        }
    }

    private async Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after)
    {
        try
        {
            return await (Ungated ?? consensus).ListAsync(kind, after, Page);
        }
        catch (QuorumUnavailableException e)
        {
            throw new BackupException($"The registers cannot be listed: {e.Message}", e);
        }
    }

    /// <summary>
    /// Reads a register after its pending transaction, if any, has finished. That transaction may already be acknowledged, and locks are
    /// not restored. A later transaction needs no wait, because it voted after the backup began.
    /// </summary>
    private async Task<RegisterState> ReadSettledAsync(RegisterKey key)
    {
        var state = await _states.ReadAsync(key);
        var writer = state.Locks?.Writer?.Transaction;
        for (var attempt = 0; writer is not null && state.Locks?.Writer?.Transaction == writer; attempt++)
        {
            if (attempt == Attempts)
                throw new BackupException($"Register {key} is held by a transaction that could not be ended. Try again when a majority of the replicas answers.");
            await consensus.ExecuteAsync(key, TransactionLocks.GetOf(key), new OperationOptions(ReadMode.Linearizable));
            state = await _states.ReadAsync(key);
        }

        return state;
    }
}
