using System.Globalization;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Tracks a node's operations from submission to reply. It assigns IDs, and proposes each locally or forwards it to the register's
/// preferred proposer. If that replica does not answer, it also proposes locally. This hedge has the same ID, so the register applies the
/// operation once.
/// </summary>
internal sealed class OperationTracker(
    EngineOptions options, OutgoingFrames frames, NodeEventLog events, ChosenFeed feed, ArchiveCandidates receipts)
{
    /// <summary>The maximum wait for a reachable proposer that has not answered an operation, as a multiple of hedge-after.</summary>
    private const int PatienceWithLiving = 10;

    /// <summary>
    /// Multiplies the silence allowed to a proposer that has sent something since the forward, because busy machines stall briefly.
    /// </summary>
    private const int PatienceWithHeard = 3;

    /// <summary>The wait for a silent proposer if the hedge was rejected, as a multiple of hedge-after.</summary>
    private const int PatienceWithoutHedge = 4;

    /// <summary>
    /// The most times that an operation is forwarded and rejected for its version estimate. After that, it is proposed locally.
    /// </summary>
    private const int MaxForwards = 4;

    private const int ForwardsPerIncarnationBits = 40;

    private readonly OperationIds _ids = new(options.Session);
    private readonly Action<ReplicaId, Schema.Changed> _sendChange = frames.Add;
    private readonly Affinity _affinity = new(options.Settings.SpreadsProposers, options.Machines);
    private readonly HashSet<Operation> _underWay = [];
    private readonly Dictionary<long, Operation> _forwarded = [];
    private readonly Dictionary<ReplicaId, long> _heard = [];
    private readonly Dictionary<ReplicaId, long> _lastDone = [];
    private readonly PriorityQueue<Operation, long> _hedges = new();
    private readonly long _hedgeAfter = (long)options.Settings.HedgeAfter.TotalMilliseconds;
    private readonly AnswerTimes _times = new(
        (long)options.Settings.HedgeAfter.TotalMilliseconds, PatienceWithLiving * (long)options.Settings.HedgeAfter.TotalMilliseconds);

    /// <summary>The latest forward's number. Numbers never repeat after a restart, because a reply may arrive arbitrarily late.</summary>
    private long _forwards = options.Incarnation << ForwardsPerIncarnationBits;

    private bool _isSlow;

    /// <summary>The time at which <see cref="Tick"/> is due, or <see cref="long.MaxValue"/> if no hedge is scheduled.</summary>
    public long NextWake => _hedges.TryPeek(out _, out var due) ? due : long.MaxValue;

    public void Take(Operation operation, Replica replica, long now, Outbox outbox)
    {
        if (_underWay.Count >= options.Settings.MaxUnderWay)
        {
            operation.Answer(new ConsensusAnswer(
                Failed($"{_underWay.Count} operations are under way at this node, which is the limit; try again"), null, null));
            return;
        }

        operation.Begin(now);
        _underWay.Add(operation);
        if (operation.Read is null && operation.Id == OpId.None)
            operation.Id = _ids.Next();
        if (!operation.Stays)
        {
            var preferred = _affinity.Preferred(operation.Key, replica.Configuration, options.Self);
            if (preferred != options.Self)
            {
                // Set a minimum version, so that the register can detect a late duplicate. Keyed operations have receipts for that, and
                // transaction steps have stamps.
                if (operation.Named is null && !TransactionStep.Is(operation.Body.Span))
                    operation.MinVersion = replica.EstimateVersion(operation.Key);
                Forward(operation, preferred, now);
                return;
            }
        }

        // A node outside the replica set has no current local copy, so its stale reads go to a quorum.
        var request = operation.AsRequest(SettledOf(operation));
        var hasNoCopy = operation.Read == ReadMode.Stale && !replica.Configuration.IsInOld(options.Self);
        replica.Submit(now, hasNoCopy ? request with { Purpose = RequestPurpose.Command } : request, outbox);
    }

    public void Heard(ReplicaId replica, long now)
    {
        _heard[replica] = now;
        _affinity.Heard(replica, now);
    }

    /// <inheritdoc cref="Affinity.Avoid"/>
    public void Avoid(IReadOnlyCollection<ReplicaId> slow)
    {
        _isSlow = slow.Contains(options.Self);
        _affinity.Avoid(slow);
    }

    /// <summary>Proposes an operation that another node forwarded.</summary>
    public void TakeForward(ReplicaId from, Schema.Forward forward, Replica replica, long now, Outbox outbox)
    {
        var tag = new ForwardedOperation(from, forward.Number);
        if (!RegisterKey.TryParse(forward.Key, out var key, out var error))
        {
            Answer(tag, Failed(error));
            return;
        }

        var command = ForwardEncoding.CommandOf(forward);
        options.Clients.AdvanceClockTo(forward.KeyClock);
        if (command.Attempt is { } attempt)
            options.Clients.Learn(attempt.Progress);
        var budget = Math.Clamp(
            forward.HasMinVersion ? forward.GuardedBudget : forward.Budget, 0, (long)options.Settings.OperationTimeout.TotalMilliseconds);
        replica.Submit(now, new RegisterRequest(key, RequestPurpose.Command, command, now + budget, tag) { HandedOverBy = from }, outbox);
    }

    /// <summary>Rejects a forwarded operation as definitely not applied.</summary>
    public void Refuse(ReplicaId from, Schema.Forward forward, string reason) => Answer(new ForwardedOperation(from, forward.Number), Failed(reason));

    /// <summary>Handles the reply to an operation that this node forwarded.</summary>
    public void TakeReply(Schema.ForwardReply reply, Replica replica, long now, Outbox outbox)
    {
        if (!_forwarded.Remove(reply.Number, out var operation))
            return;
        _times.Answered(operation.ForwardedTo, now - operation.ForwardedAt);
        options.Clients.AdvanceClockTo(reply.KeyClock);
        var outcome = ForwardEncoding.OutcomeOf(reply);
        if (outcome.Kind == OutcomeKind.Done)
        {
            _lastDone[operation.ForwardedTo] = now;
            replica.ReachedQuorum(operation.ForwardedAt);
        }

        if (operation.IsHedged)
        {
            // The hedge may still change the register, so wait for its result, which reflects the register's record of the operation.
            operation.Forwarded = outcome;
        }
        else if (outcome is { Kind: OutcomeKind.Failed, Name: NameVerdict.None } && operation.Deadline > now)
        {
            // The forwarded copy definitely failed, so a retry cannot apply the operation twice.
            if (outcome.RetryFrom is { } version && operation.Forwards < MaxForwards)
            {
                operation.MinVersion = version;
                Forward(operation, operation.ForwardedTo, now);
            }
            else
            {
                replica.Submit(now, operation.AsRequest(SettledOf(operation)), outbox);
            }
        }
        else
        {
            Finish(operation, outcome, replica, now);
        }
    }

    /// <summary>This node's own replica has answered a request.</summary>
    public void Complete(in Completion completion, Replica replica, long now, Outbox outbox)
    {
        if (completion is { Outcome: { Kind: OutcomeKind.Done, State: { } state }, Request.Purpose: RequestPurpose.Command })
            feed.Publish(completion.Request.Key, state, _sendChange);
        if (completion is { Outcome.State: { } chosen, Request.Command: { } command })
            MaintainKeys(completion.Request.Key, command, chosen);
        switch (completion.Request.Tag)
        {
            case ForwardedOperation forwarded:
                Answer(forwarded, completion.Outcome);
                break;
            case Operation { IsHedged: true, Forwarded: null or { Kind: OutcomeKind.Failed, Name: NameVerdict.None } } rejected
                when completion.Outcome is { Kind: OutcomeKind.Failed, Name: NameVerdict.None, RetryFrom: not null } && rejected.Deadline > now:
                if (IsProposerLost(rejected, now))
                    Finish(rejected, WithoutHedge(rejected, completion.Outcome), replica, now);
                else
                    WithdrawHedge(rejected, replica, now, outbox);
                break;
            // A hedge that a transaction's lock rejected is not final, because the forwarded copy may still succeed.
            case Operation { IsHedged: true } hedged
                when completion.Outcome is { Kind: not OutcomeKind.Done, Name: NameVerdict.None or NameVerdict.Locked }:
                Finish(hedged, WithoutHedge(hedged, completion.Outcome), replica, now);
                break;
            case Operation operation:
                if (IsProposerStuck(operation, now))
                    _affinity.PassOver(operation.ForwardedTo, now);
                Finish(operation, completion.Outcome, replica, now);
                break;
            case StateRequest request:
                request.TrySetResult(completion.Outcome);
                break;
        }
    }

    /// <summary>Hedges the forwarded operations whose replies are overdue.</summary>
    public void Tick(Replica replica, long now, Outbox outbox)
    {
        while (_hedges.TryPeek(out var operation, out var due) && due <= now)
        {
            _hedges.Dequeue();
            if (operation.IsHedged || !_forwarded.ContainsKey(operation.ForwardNumber))
                continue;
            // Count the proposer as alive only if it was heard both after the forward and recently, because a crashed node's last frames
            // can arrive late.
            var isSilent = _heard.GetValueOrDefault(operation.ForwardedTo, long.MinValue)
                < Math.Max(operation.ForwardedAt, now - (PatienceWithHeard * PatienceWith(operation.ForwardedTo)));
            var longestWait = Math.Max(PatienceWithLiving * _hedgeAfter, PatienceWith(operation.ForwardedTo));
            var longest = Math.Min(operation.Deadline, operation.ForwardedAt + longestWait);
            if (!isSilent && now < longest)
            {
                _hedges.Enqueue(operation, Math.Min(longest, now + _hedgeAfter));
                continue;
            }

            if (isSilent)
            {
                GiveUp(operation.ForwardedTo, replica, now, outbox);
            }
            else
            {
                operation.OverdueAt = now;
                Hedge(operation, replica, now, outbox);
            }
        }
    }

    /// <summary>Completes all operations at shutdown. Submitted ones end as unknown, and queued ones as failed.</summary>
    public void Close(IEnumerable<Operation> neverTaken)
    {
        foreach (var operation in _underWay)
        {
            operation.Answer(new ConsensusAnswer(
                new Outcome(
                    OutcomeKind.Unknown,
                    null,
                    default,
                    "this node is shutting down; the operation may have taken effect or may still do so"),
                null,
                null));
        }

        _underWay.Clear();
        foreach (var operation in neverTaken)
            operation.Answer(new ConsensusAnswer(Failed("this node is shutting down"), null, null));
    }

    private static Outcome Failed(string reason) => new(OutcomeKind.Failed, null, default, reason);

    /// <summary>
    /// A slow node waits for as long as the proposer's answers really take. Its own rounds cross the slow link several times, so a hedge
    /// would end at the deadline, and make the operation unknown.
    /// </summary>
    private long PatienceWith(ReplicaId proposer) => _isSlow ? _times.EstimateFor(proposer) + _hedgeAfter : _times.PatienceWith(proposer);

    private void MaintainKeys(RegisterKey key, Command command, RegisterState chosen)
    {
        // All nodes may have restarted with earlier clocks. Their clients' attempts would then stay below the stored horizon.
        if (chosen.Calls is { } calls)
            options.Clients.AdvanceClockTo(calls.Horizon + CallHistory.Lag);

        var mayHaveAddedRecords = command.IsKeyed || (chosen.Calls is not null && TransactionStep.Is(command.Body.Span));
        if (mayHaveAddedRecords)
            receipts.Chosen(key, chosen, options.Clients.Now);
    }

    /// <summary>
    /// Determines the outcome if the hedge did not succeed. If it definitely failed, the forwarded copy's reply is final. Otherwise the
    /// hedge may still take effect, even if the register rejected the forwarded copy.
    /// </summary>
    private static Outcome WithoutHedge(Operation operation, Outcome here) => (here.Kind, operation.Forwarded) switch
    {
        (OutcomeKind.Failed, { } there) => there,
        (_, { Kind: OutcomeKind.Failed }) => here,
        _ => new Outcome(
            OutcomeKind.Unknown, here.Version, default,
                $"the operation was forwarded to another node, which returned no result. On this node: {here.Reason}"),
    };

    /// <summary>
    /// Whether the hedge finished quickly while the reachable proposer completed nothing. If all nodes are slow, switching proposers would
    /// only add load.
    /// </summary>
    private bool IsProposerStuck(Operation done, long now) =>
        now - done.OverdueAt < _hedgeAfter && _lastDone.GetValueOrDefault(done.ForwardedTo, long.MinValue) < done.ForwardedAt;

    /// <summary>
    /// Hedges every operation forwarded to a silent replica. One left pending would keep later operations' deduplication records from being
    /// discarded. Once those overflowed, the register could no longer tell whether it was applied.
    /// </summary>
    private void GiveUp(ReplicaId silent, Replica replica, long now, Outbox outbox)
    {
        _affinity.Suspect(silent);
        foreach (var operation in _forwarded.Values.Where(each => each.ForwardedTo == silent && !each.IsHedged).OrderBy(each => each.ForwardNumber))
            Hedge(operation, replica, now, outbox);
    }

    private void Hedge(Operation operation, Replica replica, long now, Outbox outbox)
    {
        operation.IsHedged = true;
        operation.HedgedAt ??= now;
        replica.Submit(now, operation.AsRequest(SettledOf(operation)), outbox);
    }

    /// <summary>
    /// Whether the proposer has not even answered the hedge's round. The outcome then stays unknown, and a caller that learns this early
    /// can retry with its ID or key.
    /// </summary>
    private bool IsProposerLost(Operation operation, long now) =>
        operation.Forwarded is null
        && now >= LostAt(operation)
        && _heard.GetValueOrDefault(operation.ForwardedTo, long.MinValue) < operation.HedgedAt;

    private long LostAt(Operation operation) =>
        Math.Min(operation.Deadline, operation.HedgedAt.GetValueOrDefault() + (PatienceWithoutHedge * _hedgeAfter));

    /// <summary>
    /// The register rejected the hedge before it was proposed, so only the forwarded copy can take effect. Waits for that copy's answer.
    /// If it has failed too, no copy is left and the operation starts again here.
    /// </summary>
    private void WithdrawHedge(Operation operation, Replica replica, long now, Outbox outbox)
    {
        operation.IsHedged = false;
        if (operation.Forwarded is null)
            _hedges.Enqueue(operation, now < LostAt(operation) ? LostAt(operation) : operation.Deadline);
        else
            replica.Submit(now, operation.AsRequest(SettledOf(operation)), outbox);
    }

    private ulong SettledOf(Operation operation) => operation.Named?.Request ?? (operation.Id.Session == options.Session ? _ids.Settled : 0);

    private void Forward(Operation operation, ReplicaId to, long now)
    {
        operation.ForwardNumber = ++_forwards;
        operation.Forwards++;
        operation.HedgedAt = null;
        (operation.ForwardedTo, operation.ForwardedAt) = (to, now);
        _forwarded.Add(operation.ForwardNumber, operation);
        _hedges.Enqueue(operation, Math.Min(operation.Deadline, now + PatienceWith(to)));
        frames.Add(to, ForwardEncoding.Forward(operation, SettledOf(operation), operation.Deadline - now, options.Clients.Now));
    }

    private void Answer(ForwardedOperation forwarded, in Outcome outcome) =>
        frames.Add(forwarded.From, ForwardEncoding.Reply(forwarded.Number, outcome, options.Clients.Now));

    private void Finish(Operation operation, in Outcome outcome, Replica replica, long now)
    {
        if (!_underWay.Remove(operation))
            return;
        _forwarded.Remove(operation.ForwardNumber);
        _ids.Complete(operation.Id);
        RegisterMetrics.Answered(operation, outcome);
        if (outcome.Kind == OutcomeKind.Done && operation.Read is null && events.TakesSample(EventKind.RegisterChosen))
        {
            events.Record(
                EventKind.RegisterChosen,
                operation.Key.Text,
                detail: string.Create(CultureInfo.InvariantCulture, $"version {outcome.Version}"));
        }

        operation.Answer(new ConsensusAnswer(
            outcome, Since(outcome.KnownCurrentAt, now), operation.Read == ReadMode.Stale ? Since(replica.LastQuorumContact, now) : null)
        {
            HasCopyInDoubt = operation is { IsHedged: true, Forwarded: not { Kind: OutcomeKind.Failed } },
        });
    }

    private static TimeSpan? Since(long? moment, long now) => moment is { } at ? TimeSpan.FromMilliseconds(now - at) : null;
}
