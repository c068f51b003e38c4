using System.Runtime.InteropServices;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.Transactions;

namespace ActorDist.Core.StateMachines;

/// <summary>
/// Applies a batch of commands to one register's state: each sees the result of the one before. Keeps the version, the remembered
/// operations and the tombstone, which are the same for all kinds. It has no effect until <see cref="Result"/> is chosen.
/// </summary>
internal sealed class StateEvaluation
{
    private readonly RegisterState _base;
    private readonly IStateMachine _machine;
    private List<OperationRecord>? _operations;
    private long _version;
    private long _forgotten;
    private bool _exists;
    private ReadOnlyMemory<byte> _content;
    private RegisterLocks? _locks;
    private CallHistory? _calls;

    /// <summary>Starts from a state.</summary>
    public StateEvaluation(RegisterState state, IStateMachine machine)
    {
        _base = state;
        _machine = machine;
        _version = state.Version;
        _forgotten = state.Forgotten;
        _exists = state.Exists;
        _content = state.Content;
        _locks = state.Locks;
        _calls = state.Calls;
    }

    /// <summary>Whether <see cref="Result"/> differs from the state it started from.</summary>
    public bool Changed => _operations is not null || !ReferenceEquals(_locks, _base.Locks) || _version != _base.Version;

    /// <summary>The version before the batch.</summary>
    public long BaseVersion => _base.Version;

    /// <summary>
    /// The highest version at which another proposer may have recorded an operation. A duplicate that ran elsewhere cannot be above it, so
    /// evicting newer records does not affect duplicate detection.
    /// </summary>
    internal long InheritedVersion { get; init; } = long.MaxValue;

    /// <inheritdoc cref="Consensus.ReplicaOptions.RememberedOperations"/>
    internal int RememberedOperations { get; init; } = RegisterState.MaxOperations;

    /// <inheritdoc cref="Consensus.ReplicaOptions.Clients"/>
    internal IKnownClients? Clients { get; init; }

    /// <inheritdoc cref="Consensus.ReplicaOptions.WallTime"/>
    internal Func<long>? WallTime { get; init; }

    private ReadOnlySpan<OperationRecord> Records => _operations is null ? _base.Operations.Span : CollectionsMarshal.AsSpan(_operations);

    /// <summary>The state after all commands so far.</summary>
    public RegisterState Result()
    {
        Invariant.Check(_version >= _base.Version, "a register's version, the source of fencing tokens, never falls");
        if (!Changed)
            return _base;
        return new RegisterState(_version, _forgotten, _exists, _content, Records.ToArray(), _locks) { Calls = _calls };
    }

    /// <summary>Applies one command.</summary>
    /// <param name="command">A command that its state machine has validated.</param>
    /// <param name="since">A version from before the operation was first submitted, if known.</param>
    public Evaluated Apply(Command command, long? since) => ApplyFrom(command, since, command.MinVersion);

    /// <summary>Applies one command whose <see cref="Command.MinVersion"/> the proposer may have raised.</summary>
    internal Evaluated ApplyFrom(Command command, long? since, long? minVersion)
    {
        if (TransactionStep.Is(command.Body.Span))
            return ApplyTransactionStep(TransactionStep.Decode(command.Body), isFirst: since is null && !command.IsRetry);

        // Check for a duplicate first. An operation that has been applied must get its reply even if the register is locked now.
        var hasId = command.Id != OpId.None;
        if (hasId && CheckForDuplicate(command, since, minVersion) is { } duplicate)
            return duplicate;

        // A write would invalidate the vote of a transaction that may already be committed.
        if (_locks is { IsLocked: true } && !_machine.IsRead(command.Body.Span))
            return new Evaluated(Evaluation.Locked, _version, new Vote(VoteKind.Busy, _locks.Writer ?? _locks.Readers[0]).Encode());

        var current = SnapshotFor(command);
        var transition = _machine.Apply(current, command.Body);
        if (transition.Kind == TransitionKind.Unchanged)
        {
            // Record the rejection, or another copy could succeed after the client has seen this one fail.
            if (hasId && command.IsRetry)
                Record(command, transition.Reply);
            return new Evaluated(Evaluation.Unchanged, _version, transition.Reply);
        }

        if (!hasId)
            throw new InvalidOperationException($"a command of kind '{_machine.Kind}' changed a register without an operation ID");
        if (transition.Content.Length > RegisterState.MaxContentBytes)
            throw new InvalidOperationException($"kind '{_machine.Kind}' made {transition.Content.Length} bytes of content");
        _version = current.Version + 1;
        _exists = transition.Kind == TransitionKind.Changed;
        _content = transition.Content;
        Record(command, transition.Reply);
        return new Evaluated(Evaluation.Applied, _version, transition.Reply) { Sequels = transition.Sequels };
    }

    /// <summary>
    /// Drops keyed operations whose results are now in idempotency records. It increments the release count, so that a retry whose lookup
    /// ran before the record was written must look again.
    /// </summary>
    /// <param name="operations">The operations to drop. Unknown IDs are ignored.</param>
    public void Release(IReadOnlyList<OpId> operations)
    {
        var before = Records;
        var releases = RegisterState.ReleasesOf(before);
        List<OperationRecord> kept = [];
        foreach (ref readonly var operation in before)
        {
            var isReleased = operation.IsKeyed && operations.Contains(operation.Id);
            if (!isReleased && !operation.IsReleaseMark)
                kept.Add(operation);
            if (isReleased && operation.Call is { } call)
                _calls = _calls!.WithArchived(call);
        }

        var releaseMarks = releases == 0 ? 0 : 1;
        var isAnyReleased = kept.Count + releaseMarks != before.Length;
        if (!isAnyReleased)
            return;
        kept.Add(OperationRecord.ReleaseMark(releases + 1, _version));
        _operations = kept;
    }

    /// <summary>
    /// Restores a backup's state, including its deduplication records. A backup of this cluster replaces only an older version, so later
    /// writes and deletions survive. A backup of another cluster replaces only a register that this cluster has not written.
    /// </summary>
    public void Restore(RegisterState backup, bool isOfThisCluster)
    {
        ArgumentNullException.ThrowIfNull(backup);
        // An unused register has the garbage collection floor as its version, so test its records instead.
        var isOwnStateNewer = isOfThisCluster ? backup.Version <= _version : _exists || Records.Length > 0;
        if (isOwnStateNewer || _locks is { IsLocked: true })
            return;
        _version = Math.Max(backup.Version, _version + 1);
        _forgotten = Math.Max(backup.Forgotten, _forgotten);
        _exists = backup.Exists;
        _content = backup.Content;
        _locks = null;
        _operations = [.. backup.Operations.Span];

        // The backup knows nothing of a tombstone that this cluster has collected.
        _calls = backup.Calls is { } calls ? calls with { IsComplete = false } : null;
    }

    /// <summary>Replaces the content if the register is unlocked and at the expected version. Its operation records stay.</summary>
    internal void Replace(RegisterState replacement, long expectedVersion, long minVersion)
    {
        if (_version != expectedVersion || _locks is { IsLocked: true })
            return;

        // A value of 0 or more makes keyed operations look for an idempotency record, which the backup may have restored.
        _forgotten = Math.Max(_forgotten, 0);
        _version = Math.Max(minVersion, _version + 1);
        _exists = replacement.Exists;
        _content = replacement.Content;
        if (_calls is not null || replacement.Calls is not null)
            _calls = (_calls ?? CallHistory.None).WithBackup(replacement);
    }

    /// <summary>
    /// The state that a command sees. Only the proposer reads its clock, and the other replicas accept the resulting state, so they
    /// cannot disagree.
    /// </summary>
    private Snapshot SnapshotFor(Command command)
    {
        var current = new Snapshot(_version, _exists, _content);
        if (WallTime is null || _version >= ClockVersion.Lowest || !_machine.MayStartTokens(current, command.Body))
            return current;
        return current with { Version = Math.Max(_version, ClockVersion.At(WallTime())) };
    }

    /// <summary>Applies a transaction step, such as a vote, commit or abort.</summary>
    /// <param name="step">The step.</param>
    /// <param name="isFirst">Whether this is its first submission, so that no earlier vote can have been forgotten.</param>
    private Evaluated ApplyTransactionStep(TransactionStep step, bool isFirst)
    {
        var locks = _locks ?? RegisterLocks.None;
        var transaction = step.Lock.Transaction;
        var forgotten = isFirst && step.Kind == StepKind.Lock ? 0 : _forgotten;
        var result = Voting.Apply(new Voter(_version, forgotten, _exists, locks, HasVotedFor(transaction, locks)), step);

        var haveLocksChanged = !ReferenceEquals(result.Locks, locks);
        if (haveLocksChanged)
            _locks = result.Locks;
        if (result.Write is { } write)
        {
            _exists = write.Exists;
            _content = write.Content;
        }

        _version += result.AddedVersions;
        RecordResults(result.Write?.Records ?? []);

        // The commit marker is removed soon. A slow coordinator that asks afterwards must still not be told that the transaction failed.
        if (result.IsCommitted)
            Record(new Command(transaction, default) { Settled = 1 }, default);

        var hasChanged = haveLocksChanged || result.AddedVersions != 0;
        return new Evaluated(hasChanged ? Evaluation.Applied : Evaluation.Unchanged, _version, result.Vote.Encode());
    }

    private void RecordResults(IReadOnlyList<PlannedRecord> results)
    {
        // The proposer has seen only transaction steps, so these reports are new to it. The first record drops what they acknowledge.
        foreach (var result in results)
            Clients?.Learn(result.Attempt.Progress);
        foreach (var result in results)
            Record(new Command(result.Id, default) { Settled = result.Request, Attempt = result.Attempt }, result.Reply);
    }

    private bool HasVotedFor(OpId transaction, RegisterLocks locks)
    {
        if (locks.Find(transaction) is not null || locks.Open.Any(open => open.Transaction == transaction))
            return true;
        foreach (ref readonly var operation in Records)
        {
            if (operation.Id == transaction)
                return true;
        }

        return false;
    }

    /// <summary>Returns the result of a command that must not run, because it has run or may have run before. Otherwise null.</summary>
    private Evaluated? CheckForDuplicate(Command command, long? since, long? minVersion)
    {
        var isSettled = false;
        foreach (ref readonly var operation in Records)
        {
            if (operation.Id.Session != command.Id.Session)
                continue;
            if (operation.Id.Sequence == command.Id.Sequence)
            {
                if (!KeyedRequest.IsSame(operation.Settled, command.Settled))
                    return NotApplied(Evaluation.NameReused);
                return new Evaluated(Evaluation.Duplicate, operation.Version, operation.Reply);
            }

            isSettled |= !operation.IsKeyed && command.Id.Sequence < operation.Settled;
        }

        // The sender has finished this operation, so its record may have been dropped. This is a late copy.
        if (isSettled)
            return NotApplied(Evaluation.Settled);

        // A missing record proves nothing if it may have been evicted, or moved to an idempotency record.
        if (!command.IsKeyed)
        {
            var mayBeEvicted = minVersion is null ? MayBeEvicted(command, since) : !HasAllRecordsFrom(minVersion.Value);
            return mayBeEvicted ? NotApplied(Evaluation.Forgotten) : null;
        }

        var lacksRecords = minVersion is not null && !HasAllRecordsFrom(minVersion.Value);
        if (command.Attempt is { } attempt)
            return CheckCall(attempt, hasLookedUp: !lacksRecords && command.Releases == RegisterState.ReleasesOf(Records));
        if (lacksRecords || MayHaveIdempotencyRecord(command))
            return NotApplied(Evaluation.LookAgain);

        // Evicting a keyed operation before its idempotency record is written would let a retry run again.
        return HasNoRoomFor(command) ? NotApplied(Evaluation.NoRoom) : null;
    }

    /// <summary>Returns the reason that a call with an acknowledged key and no record must not run now, or null.</summary>
    private Evaluated? CheckCall(CallAttempt attempt, bool hasLookedUp)
    {
        // The lookup comes first, so that an archived result is replayed however old the attempt is.
        var history = _calls ?? CallHistory.None;
        if (!hasLookedUp && history.NeedsLookup(attempt, _forgotten))
            return NotApplied(Evaluation.LookAgain);
        if (history.Refusal(attempt, Clients?.Now) is { } refusal)
            return NotApplied(refusal);
        return CallRecords.IsFull(Records) ? NotApplied(Evaluation.NoRoom) : null;
    }

    private Evaluated NotApplied(Evaluation reason) => new(reason, _version, default);

    /// <summary>
    /// Whether duplicates can be detected from this version on. If the register is still at that version, no copy has changed it, and an
    /// earlier rejection would simply repeat.
    /// </summary>
    private bool HasAllRecordsFrom(long minVersion)
    {
        if (_version == minVersion)
            return true;
        var evictedThrough = Math.Min(_forgotten, InheritedVersion);
        return _version > minVersion && evictedThrough < minVersion;
    }

    /// <summary>Whether the caller must look for an idempotency record.</summary>
    private bool MayHaveIdempotencyRecord(Command command)
    {
        // The caller has found none, but a release since its lookup may have written one.
        var releases = RegisterState.ReleasesOf(Records);
        if (command.Releases is { } releasesAtLookup)
            return releasesAtLookup != releases;

        // None can exist if the register has never released or evicted an operation, and was never collected.
        return releases > 0 || _forgotten >= 0;
    }

    private bool HasNoRoomFor(Command command)
    {
        var keyed = 0;
        var ordinary = 0;
        foreach (ref readonly var operation in Records)
        {
            if (!operation.IsKeyed || operation.Call is not null)
                continue;
            keyed++;
            if (KeyedRequest.EpochOf(operation.Settled) is null)
                ordinary++;
        }

        if (keyed >= RegisterState.MaxKeyedWithShortLived)
            return true;
        return KeyedRequest.EpochOf(command.Settled) is null && ordinary >= RegisterState.MaxKeyedOperations;
    }

    /// <summary>
    /// Whether an earlier copy's record may have been evicted. A change is recorded above the starting version, but a retry's rejection is
    /// recorded at that version. For a retry without a version, any eviction counts.
    /// </summary>
    private bool MayBeEvicted(Command command, long? since) =>
        command.IsRetry ? _forgotten >= (since ?? 0) : _forgotten > since;

    private void Record(Command command, ReadOnlyMemory<byte> reply)
    {
        if (reply.Length > RegisterState.MaxReplyBytes)
            throw new InvalidOperationException($"kind '{_machine.Kind}' made a reply of {reply.Length} bytes to remember");
        if (_operations is null)
        {
            _operations = new List<OperationRecord>(_base.Operations.Length + 1);
            _operations.AddRange(_base.Operations.Span);
            if (Clients is not null)
                _calls = _calls?.DropAcknowledged(_operations, Clients);
        }

        if (command.Attempt is { } attempt)
        {
            _calls = (_calls ?? CallHistory.None).CompletedBy(attempt);
            _operations.Add(new OperationRecord(command.Id, command.Settled, _version, reply) { Call = attempt.Call });
            return;
        }

        if (!command.IsKeyed)
            DropSettled(_operations, command);
        _operations.Add(new OperationRecord(command.Id, command.Settled, _version, reply));
        if (IsOverLimit(_operations))
            EvictOldest(_operations);
    }

    /// <summary>Drops the records of the operations that the command's sender has finished. Its own record rejects late copies.</summary>
    private static void DropSettled(List<OperationRecord> records, Command command)
    {
        for (var i = records.Count - 1; i >= 0; i--)
        {
            if (records[i].Id.Session == command.Id.Session && records[i].Id.Sequence < command.Settled)
                records.RemoveAt(i);
        }
    }

    private bool IsOverLimit(List<OperationRecord> records)
    {
        // The records of acknowledged keys have a limit of their own.
        if (records.Count > RegisterState.MaxOperations && records.Count(record => record.Call is null) > RegisterState.MaxOperations)
            return true;
        return records.Count > RememberedOperations && records.Count(CanBeEvicted) > RememberedOperations;
    }

    private void EvictOldest(List<OperationRecord> records)
    {
        var oldest = records.FindIndex(CanBeEvicted);
        if (oldest < 0)
            oldest = records.FindIndex(record => record.Call is null);
        _forgotten = Math.Max(_forgotten, records[oldest].Version);
        BranchProbe.Reached(RareBranch.RegisterForgotOperation);
        records.RemoveAt(oldest);
    }

    private static bool CanBeEvicted(OperationRecord operation) => !operation.IsKeyed && !operation.IsReleaseMark;
}
