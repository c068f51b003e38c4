using System.Runtime.InteropServices;
using ActorDist.Core.Transactions;

namespace ActorDist.Core.StateMachines;

/// <summary>
/// Applies a batch of commands to one register's state: each sees the result of the one before. Keeps the version, the remembered
/// operations and the tombstone, which are the same for all kinds. Nothing outside is touched until <see cref="Result"/> is chosen.
/// </summary>
public sealed class StateEvaluation
{
    private readonly RegisterState _base;
    private readonly IStateMachine _machine;
    private List<OperationRecord>? _operations;
    private long _version;
    private long _forgotten;
    private bool _exists;
    private ReadOnlyMemory<byte> _content;
    private RegisterLocks? _locks;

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

    /// <summary>The state after all commands so far.</summary>
    public RegisterState Result()
    {
        Invariant.Check(_version >= _base.Version, "a register's version, the source of fencing tokens, never falls");
        return Changed ? new RegisterState(_version, _forgotten, _exists, _content, Remembered.ToArray(), _locks) : _base;
    }

    /// <summary>Applies one command.</summary>
    /// <param name="command">A command that the kind found well-formed.</param>
    /// <param name="since">Version current before the operation was first presented, if known.</param>
    public Evaluated Apply(Command command, long? since) => ApplyFrom(command, since, command.MinVersion);

    /// <summary>Applies one command whose <see cref="Command.MinVersion"/> the proposer may have raised.</summary>
    internal Evaluated ApplyFrom(Command command, long? since, long? minVersion)
    {
        if (TransactionStep.Is(command.Body.Span))
            return Step(TransactionStep.Decode(command.Body), isFirst: since is null && !command.IsRetry);
        var hasId = command.Id != OpId.None;
        if (hasId && Recall(command, since, minVersion) is { } known)
            return known;
        if (_locks is { IsLocked: true } && !_machine.IsRead(command.Body.Span))
            return new Evaluated(Evaluation.Locked, _version, new Vote(VoteKind.Busy, _locks.Writer ?? _locks.Readers[0]).Encode());
        var transition = _machine.Apply(new Snapshot(_version, _exists, _content), command.Body);
        if (transition.Kind == TransitionKind.Unchanged)
        {
            if (hasId && command.IsRetry)
                Remember(command, transition.Reply);
            return new Evaluated(Evaluation.Unchanged, _version, transition.Reply);
        }

        if (!hasId)
            throw new InvalidOperationException($"a command of kind '{_machine.Kind}' changed a register without an operation ID");
        if (transition.Content.Length > RegisterState.MaxContentBytes)
            throw new InvalidOperationException($"kind '{_machine.Kind}' made {transition.Content.Length} bytes of content");
        _version++;
        _exists = transition.Kind == TransitionKind.Changed;
        _content = transition.Content;
        Remember(command, transition.Reply);
        return new Evaluated(Evaluation.Applied, _version, transition.Reply) { Sequels = transition.Sequels };
    }

    /// <summary>
    /// Drops keyed operations whose results are now in idempotency records. It increments the release count, so that a retry whose lookup
    /// ran before the record was written must look again.
    /// </summary>
    /// <param name="operations">The operations to drop. Unknown IDs are ignored.</param>
    public void Release(IReadOnlyList<OpId> operations)
    {
        var before = Remembered;
        var releases = RegisterState.ReleasesOf(before);
        List<OperationRecord> kept = [];
        foreach (ref readonly var operation in before)
        {
            if (!operation.IsReleaseMark && !(operation.IsKeyed && operations.Contains(operation.Id)))
                kept.Add(operation);
        }

        if (kept.Count + (releases == 0 ? 0 : 1) == before.Length)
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
        var knowsBetter = isOfThisCluster ? backup.Version <= _version : _exists || Remembered.Length > 0;
        if (knowsBetter || _locks is { IsLocked: true })
            return;
        _version = Math.Max(backup.Version, _version + 1);
        (_forgotten, _exists, _content, _locks) = (Math.Max(backup.Forgotten, _forgotten), backup.Exists, backup.Content, null);
        _operations = [.. backup.Operations.Span];
    }

    /// <summary>Replaces the content if the register is unlocked and at the expected version. It keeps its own idempotency records.</summary>
    internal void Replace(RegisterState with, long expectedVersion, long minVersion)
    {
        if (_version != expectedVersion || _locks is { IsLocked: true })
            return;

        // A value of 0 or more makes keyed operations look for an idempotency record, which the backup may have restored.
        _forgotten = Math.Max(_forgotten, 0);
        (_version, _exists, _content) = (Math.Max(minVersion, _version + 1), with.Exists, with.Content);
    }

    /// <summary>Applies a transaction step, such as a vote, commit or abort.</summary>
    /// <param name="step">The step.</param>
    /// <param name="isFirst">Whether this is its first submission, so that no earlier vote can have been forgotten.</param>
    private Evaluated Step(TransactionStep step, bool isFirst)
    {
        var (locks, id) = (_locks ?? RegisterLocks.None, step.Lock.Transaction);
        var hasVotedFor = locks.Find(id) is not null || locks.Open.Any(open => open.Transaction == id);
        foreach (ref readonly var operation in Remembered)
            hasVotedFor |= operation.Id == id;
        var forgotten = isFirst && step.Kind == StepKind.Lock ? 0 : _forgotten;
        var voted = Voting.Apply(new Voter(_version, forgotten, _exists, locks, hasVotedFor), step);
        if (!ReferenceEquals(voted.Locks, locks))
            _locks = voted.Locks;
        if (voted.Write is { } write)
            (_exists, _content) = (write.Exists, write.Content);
        _version += voted.Versions;
        if (voted.IsCommitted)
            Remember(new Command(id, default) { Settled = 1 }, default);
        var kind = ReferenceEquals(voted.Locks, locks) && voted.Versions == 0 ? Evaluation.Unchanged : Evaluation.Applied;
        return new Evaluated(kind, _version, voted.Vote.Encode());
    }

    private ReadOnlySpan<OperationRecord> Remembered => _operations is null ? _base.Operations.Span : CollectionsMarshal.AsSpan(_operations);

    private Evaluated? Recall(Command command, long? since, long? minVersion)
    {
        var settled = false;
        foreach (ref readonly var operation in Remembered)
        {
            if (operation.Id.Session != command.Id.Session)
                continue;
            if (operation.Id.Sequence == command.Id.Sequence)
            {
                return KeyedRequest.IsSame(operation.Settled, command.Settled)
                    ? new Evaluated(Evaluation.Duplicate, operation.Version, operation.Reply)
                    : new Evaluated(Evaluation.NameReused, _version, default);
            }

            settled |= !operation.IsKeyed && command.Id.Sequence < operation.Settled;
        }

        if (settled)
            return new Evaluated(Evaluation.Settled, _version, default);
        var isUnsafe = minVersion is { } min ? !KnowsAllCopiesFrom(min) : !command.IsKeyed && MayBeForgotten(command, since);
        if (command.IsKeyed)
            return isUnsafe || MayHaveReceipt(command) ? new Evaluated(Evaluation.LookAgain, _version, default) : FullOfKeyed();
        return isUnsafe ? new Evaluated(Evaluation.Forgotten, _version, default) : null;
    }

    /// <summary>
    /// Whether duplicates can be detected from this version on. If the register is still at that version, no copy has changed it, and an
    /// earlier rejection would simply repeat.
    /// </summary>
    private bool KnowsAllCopiesFrom(long minVersion) =>
        _version == minVersion || _version > minVersion && Math.Min(_forgotten, InheritedVersion) < minVersion;

    /// <summary>
    /// Whether the caller must look for an idempotency record. None can exist if the register has never released or forgotten an operation
    /// and was never collected.
    /// </summary>
    private bool MayHaveReceipt(Command command)
    {
        var releases = RegisterState.ReleasesOf(Remembered);
        return command.Releases is { } seen ? seen != releases : releases > 0 || _forgotten >= 0;
    }

    private Evaluated? FullOfKeyed()
    {
        var keyed = 0;
        foreach (ref readonly var operation in Remembered)
            keyed += operation.IsKeyed ? 1 : 0;
        return keyed < RegisterState.MaxKeyedOperations ? null : new Evaluated(Evaluation.NoRoom, _version, default);
    }

    /// <summary>
    /// Whether an earlier copy's record may have been evicted. A change is recorded above the starting version, but a retry's rejection is
    /// recorded at that version. For a retry without a version, any eviction counts.
    /// </summary>
    private bool MayBeForgotten(Command command, long? since) =>
        command.IsRetry ? _forgotten >= (since ?? 0) : _forgotten > since;

    private void Remember(Command command, ReadOnlyMemory<byte> reply)
    {
        if (reply.Length > RegisterState.MaxReplyBytes)
            throw new InvalidOperationException($"kind '{_machine.Kind}' made a reply of {reply.Length} bytes to remember");
        if (_operations is null)
        {
            _operations = new List<OperationRecord>(_base.Operations.Length + 1);
            _operations.AddRange(_base.Operations.Span);
        }

        for (var i = _operations.Count - 1; i >= 0; i--)
        {
            if (!command.IsKeyed && _operations[i].Id.Session == command.Id.Session && _operations[i].Id.Sequence < command.Settled)
                _operations.RemoveAt(i);
        }

        _operations.Add(new OperationRecord(command.Id, command.Settled, _version, reply));
        if (_operations.Count <= RegisterState.MaxOperations
            && (_operations.Count <= RememberedOperations || _operations.Count(CanBeForgotten) <= RememberedOperations))
        {
            return;
        }

        var oldest = Math.Max(_operations.FindIndex(CanBeForgotten), 0);
        _forgotten = Math.Max(_forgotten, _operations[oldest].Version);
        BranchProbe.Reached(RareBranch.RegisterForgotOperation);
        _operations.RemoveAt(oldest);

        static bool CanBeForgotten(OperationRecord operation) => !operation.IsKeyed && !operation.IsReleaseMark;
    }
}
