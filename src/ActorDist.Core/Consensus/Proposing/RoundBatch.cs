using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus.Proposing;

/// <summary>The requests for one register that share a round: commands apply one after the other, each to the result of the last.</summary>
internal sealed class RoundBatch(ReplicaOptions options)
{
    private readonly List<Pending> _items = [];

    public int Count => _items.Count;

    public bool OnlyReads => _items.TrueForAll(item => item.IsRead);

    /// <summary>
    /// Whether the round needs an accept phase even if nothing changed. If a command was proposed earlier and is now rejected, its old
    /// proposal could still take effect. The rejection is final only once a higher ballot without that command is chosen.
    /// </summary>
    public bool MustWrite => _items.Exists(item => item.AcceptSent || IsMaintenanceWrite(item.Request.Purpose));

    /// <summary>Whether every replica must accept, not just a quorum.</summary>
    public bool NeedsAllReplicas => _items.Exists(item => item.Request.Purpose == RequestPurpose.WriteBackToAll);

    /// <summary>The replica that forwarded the first request, if any.</summary>
    public ReplicaId? ForwardedBy => _items[0].Request.HandedOverBy;

    /// <summary>The expected number of immediate follow-up requests.</summary>
    public int FollowUps => _items.Sum(item => item.Result.Sequels ?? 1);

    /// <summary>Whether <see cref="FollowUps"/> includes a prediction by the state machine.</summary>
    public bool AreFollowUpsPredicted => _items.Exists(item => item.Result.Sequels is not null);

    public long EarliestDeadline => EarliestDeadlineOf(_items);

    /// <summary>
    /// Whether a repair must wait for more than a quorum of promises. If a disk has lost an acknowledged write, a quorum without the
    /// <see cref="RegisterRequest.Holders"/> would overwrite its last copy. Any other live replica may have an even newer state.
    /// </summary>
    public bool RepairNeedsMorePromises(uint heard, uint live)
    {
        foreach (var item in _items)
        {
            var holders = item.Request.Holders;
            if (holders == 0)
                continue;
            var hasHeardHolder = (heard & holders) != 0;
            var hasHeardAllLive = (live & ~heard) == 0;
            if (!hasHeardHolder || !hasHeardAllLive)
                return true;
        }

        return false;
    }

    public static long EarliestDeadlineOf(List<Pending> items)
    {
        var earliest = long.MaxValue;
        foreach (var item in items)
            earliest = Math.Min(earliest, item.Request.Deadline);
        return earliest;
    }

    /// <summary>Moves requests from the front of the queue into the batch, up to the limit.</summary>
    public void Fill(List<Pending> waiting, int limit)
    {
        var count = Math.Min(limit - _items.Count, waiting.Count);
        for (var i = 0; i < count; i++)
            _items.Add(waiting[i]);
        if (count > 0)
            waiting.RemoveRange(0, count);
    }

    /// <summary>
    /// Applies the writes, then the reads. Any order is valid because the requests are concurrent. Reading last makes each read's reply
    /// match the returned state, which the reader checks for a transaction lock that this batch may have released.
    /// </summary>
    public StateEvaluation Evaluate(RegisterState state, IStateMachine machine, long inheritedVersion)
    {
        var evaluation = new StateEvaluation(state, machine)
        {
            InheritedVersion = inheritedVersion,
            RememberedOperations = options.RememberedOperations,
            Clients = options.Clients,
            WallTime = options.WallTime,
        };
        foreach (var isRead in (ReadOnlySpan<bool>)[false, true])
        {
            foreach (var item in _items)
            {
                if (item.IsRead == isRead)
                    Apply(evaluation, item);
            }
        }

        return evaluation;
    }

    /// <summary>Records that the evaluated requests are being sent in an accept.</summary>
    public void MarkProposed(long baseVersion, bool isBaseChosen)
    {
        foreach (var item in _items)
        {
            if (!IsInProposedState(item))
                continue;

            item.AcceptSent = true;
            item.HasRun |= item.Result.Kind is Evaluation.Applied or Evaluation.Unchanged;

            // Keep the lowest base version of all attempts, because an earlier one may have built on a higher version that was never
            // chosen.
            item.Since = Math.Min(item.Since ?? baseVersion, baseVersion);

            // The chosen base state does not contain this operation, so a retry only needs to check later versions for duplicates.
            if (isBaseChosen && item.Result.Kind == Evaluation.Applied && item.MinVersion < baseVersion)
                item.MinVersion = baseVersion;
        }
    }

    /// <summary>Completes all requests from a chosen state.</summary>
    public void Finish(IReplicaPort port, Ballot chosen, RegisterState state)
    {
        foreach (var item in _items)
        {
            var outcome = OutcomeOf(item, state) with { Ballot = chosen };

            // Without an accepted state, the version is only the floor that garbage collection has left.
            if (chosen == Ballot.None)
                outcome = outcome with { Version = null };
            port.Complete(item.Request, outcome);
        }

        _items.Clear();
    }

    /// <summary>Completes the requests that are past their deadline. Those never proposed fail definitely.</summary>
    public static void Expire(List<Pending> items, IReplicaPort port, long now)
    {
        for (var i = items.Count - 1; i >= 0; i--)
        {
            if (items[i].Request.Deadline > now)
                continue;
            port.Complete(items[i].Request, items[i].Expired());
            items.RemoveAt(i);
        }
    }

    public void Expire(IReplicaPort port, long now) => Expire(_items, port, now);

    private static bool IsMaintenanceWrite(RequestPurpose purpose) =>
        purpose is not (RequestPurpose.Command or RequestPurpose.Inspect or RequestPurpose.Restore);

    /// <summary>A read or a rejected write leaves no trace in the state, except that the rejection of a retry is recorded.</summary>
    private static bool IsInProposedState(Pending item)
    {
        if (item.Request.Command is not { } command || item.IsOutOfRange || item.Result.Kind == Evaluation.Outdated)
            return false;
        var isRetriedWrite = command.IsRetry && !item.IsRead;
        return item.Result.Kind != Evaluation.Unchanged || isRetriedWrite;
    }

    private static void Apply(StateEvaluation evaluation, Pending item)
    {
        if (item.Request.Command is { } command)
            item.Result = evaluation.ApplyFrom(command, item.Since, item.MinVersion);
        else if (item.Request is { Restored: { } replacement, Replaces: { } versions })
            evaluation.Replace(replacement, versions.Expected, versions.Min);
        else if (item.Request.Restored is { } restored)
            evaluation.Restore(restored, item.Request.IsOfThisCluster);
        else
            evaluation.Release(item.Request.Archived);
    }

    private static Outcome OutcomeOf(Pending item, RegisterState state)
    {
        if (item.Request.Command is null)
            return new Outcome(OutcomeKind.Done, state.Version, default, Reason: null) { State = state };

        return item.Result.Kind switch
        {
            Evaluation.Settled => Outcome.Unknown(item.Since, Outcome.SettledReason),
            Evaluation.Outdated when item.AcceptSent => Outcome.Unknown(item.Since, Outcome.OutdatedReason) with { State = state },
            Evaluation.Outdated => Outcome.Failed(Outcome.OutdatedReason) with { State = state },
            Evaluation.Forgotten when item.IsOutOfRange => Outcome.Failed("the register changed too often in the meantime; try again") with
            {
                RetryFrom = state.Version,
            },
            Evaluation.Forgotten => Outcome.Unknown(
                item.Since, "the register no longer remembers operations of that time, so whether it was applied is not known"),
            Evaluation.LookAgain => Outcome.Unknown(item.Since, "whether it was done before is not known") with
            {
                Name = NameVerdict.LookAgain,
                Releases = state.Releases,
                RetryFrom = state.Version,
                State = state,
            },
            Evaluation.NoRoom => Outcome.Failed("the register has too many recent operations with idempotency keys; try again") with
            {
                Name = NameVerdict.NoRoom,
                State = state,
            },
            Evaluation.NameReused => Outcome.NameReused,
            Evaluation.Locked => Outcome.Failed("a transaction holds the register; try again") with
            {
                Name = NameVerdict.Locked,
                Reply = item.Result.Reply,
                State = state,
            },
            _ => new Outcome(OutcomeKind.Done, item.Result.Version, item.Result.Reply, Reason: null)
            {
                State = state,
                IsReplay = item is { Result.Kind: Evaluation.Duplicate, HasRun: false, Request.Command.IsKeyed: true },
            },
        };
    }
}
