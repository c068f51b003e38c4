using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>
/// The state machine that drives one group's servers toward the desired state. It claims the group, fences the cloud, and then runs rounds.
/// Each round reads the goal, lists the servers, plans, records the servers selected for deletion, and executes a bounded number of steps.
/// Rounds continue until the plan is empty and the group has not been marked dirty again.
/// </summary>
/// <remarks>
/// <para>A register or cloud call with an unknown outcome may still take effect later. Before it plans again, the converger therefore
/// claims a new epoch and fences the cloud, so that each earlier call has either taken effect or will be rejected. This also makes two
/// concurrent owners safe: the register and the cloud accept only the latest claim.</para> <para>The class uses no clock, randomness or
/// I/O, and is not thread-safe. Each method returns the actions that the caller must perform.</para>
/// </remarks>
internal sealed class Converger(ConvergerLimits limits)
{
    /// <summary>Caps the cloud's Retry-After, so that a bad value cannot stall a group indefinitely.</summary>
    private static readonly TimeSpan LongestHold = TimeSpan.FromMinutes(10);

    private static readonly IReadOnlyList<ConvergerOutput> Nothing = [];

    private readonly Queue<PlanStep> _steps = new();
    private readonly HashSet<string> _spent = new(StringComparer.Ordinal);
    private readonly List<string> _refusals = [];
    private readonly RecentChanges _recent = new(limits.ListingLag);
    private readonly StuckServers _stuck = new(limits);
    private readonly BuildBackoff _builds = new(limits);
    private readonly RecordedReport _report = new();
    private ConvergenceGoal? _goal;
    private IReadOnlyList<CloudServer> _servers = [];
    private string _failure = "";
    private long _spentVersion;
    private long _timer;
    private long _nowMs;
    private long _localMs;
    private int _underWay;
    private int _failures;
    private TimeSpan? _pause;
    private TimeSpan _hold;
    private bool _isInDoubt = true;
    private bool _isFailed;
    private bool _isStale;
    private bool _isWoken;
    private bool _isDraining;
    private bool _settlesConverged;
    private bool _hasUnrecordedServers;

    /// <summary>The current phase.</summary>
    public ConvergerPhase Phase { get; private set; }

    /// <summary>The most recently claimed epoch, or 0 before the first claim.</summary>
    public long Epoch { get; private set; }

    /// <summary>The most recently read goal, or null before the first read.</summary>
    public ConvergenceGoal? Goal => _goal;

    /// <summary>Requests a round. It is deferred if a round is running or the cloud's retry delay has not passed.</summary>
    public IReadOnlyList<ConvergerOutput> Wake()
    {
        if (Phase is ConvergerPhase.Idle || (Phase is ConvergerPhase.Pausing && _hold == TimeSpan.Zero))
        {
            return BeginRound();
        }

        _isWoken = true;
        return Nothing;
    }

    /// <summary>Begins a handoff. The converger takes no new steps, and stops once its in-flight calls have finished.</summary>
    public IReadOnlyList<ConvergerOutput> Drain()
    {
        _isDraining = true;
        return Phase is ConvergerPhase.Idle or ConvergerPhase.Pausing ? Stop("handed over") : Nothing;
    }

    /// <summary>Handles an elapsed timer.</summary>
    public IReadOnlyList<ConvergerOutput> OnTimer(long number) =>
        Phase is ConvergerPhase.Pausing && number == _timer ? BeginRound() : Nothing;

    /// <summary>Handles the reply to any command on the group's register.</summary>
    public IReadOnlyList<ConvergerOutput> OnRecord(RecordReply reply)
    {
        if (_isDraining || Phase is ConvergerPhase.Stopped)
        {
            return Stop("handed over");
        }

        switch (reply.Outcome)
        {
            case RecordOutcome.Stale:
                return Stop("another owner has claimed the group");
            case RecordOutcome.Gone:
                return Stop("the group does not exist");
            case RecordOutcome.Failed or RecordOutcome.Unknown:
                _isInDoubt |= reply.Outcome is RecordOutcome.Unknown;
                _report.Forget();
                return Fail(reply.Error);
        }

        _goal = reply.Goal!;
        if (_goal.IsHeld)
        {
            // The cloud is fenced when the hold ends. A fence now would stop the cluster that the group was restored from.
            _isInDoubt = true;
            Phase = ConvergerPhase.Idle;
            return Nothing;
        }

        return Phase switch
        {
            ConvergerPhase.Claiming => OnClaimed(reply.Epoch),
            ConvergerPhase.Recording => Carry(wereVictimsRecorded: true),
            ConvergerPhase.Settling => OnSettled(),
            _ => Look(),
        };
    }

    /// <summary>Handles the result of fencing the cloud.</summary>
    public IReadOnlyList<ConvergerOutput> OnFenced(CloudAnswer answer)
    {
        if (_isDraining || Phase is ConvergerPhase.Stopped)
        {
            return Stop("handed over");
        }

        switch (answer.Outcome)
        {
            case CloudOutcome.Done:
                _isInDoubt = false;
                return Look();
            case CloudOutcome.Stale when answer.OtherOwner is { } cluster:
                _servers = KnownServers();
                return YieldTo(cluster);
            case CloudOutcome.Stale:
                return Stop("the cloud has seen a newer epoch");
            default:
                Hold(answer.RetryAfter);
                return Fail(answer.Error);
        }
    }

    /// <summary>Handles the result of listing the servers.</summary>
    /// <param name="listing">The servers, or an error.</param>
    /// <param name="nowMs">The local time in Unix milliseconds. It also stands in for the cloud's time if the listing has none.</param>
    public IReadOnlyList<ConvergerOutput> OnGathered(CloudListing listing, long nowMs)
    {
        if (_isDraining || Phase is ConvergerPhase.Stopped)
        {
            return Stop("handed over");
        }

        if (listing.Error is not null)
        {
            Hold(listing.RetryAfter);
            return Fail(listing.Error);
        }

        _servers = listing.Servers;
        _nowMs = listing.AtMs ?? nowMs;
        _localMs = nowMs;
        return listing.OtherOwner is { } cluster ? YieldTo(cluster) : Carry(wereVictimsRecorded: false);
    }

    /// <summary>Handles the result of a step.</summary>
    public IReadOnlyList<ConvergerOutput> OnStepEnded(PlanStep step, CloudAnswer answer)
    {
        _underWay--;
        _isInDoubt |= answer.Outcome is CloudOutcome.Unknown;
        if (step is PlanStep.Create create)
        {
            _recent.CreationEnded(create, answer.Outcome);
        }

        var isSetAside = _stuck.Record(step, answer, _localMs);
        switch (answer.Outcome)
        {
            case var _ when isSetAside:
                break;
            case CloudOutcome.Done:
                Spend(step, answer);
                break;
            case CloudOutcome.Stale:
                _isStale = true;
                break;
            case CloudOutcome.Refused:
                _refusals.Add(answer.Error);
                break;
            default:
                _isFailed = true;
                _failure = answer.Error;
                Hold(answer.RetryAfter);
                break;
        }

        // After a failure or during a handoff, drop the remaining steps. Further work needs a fresh listing.
        if (_isDraining || _isStale || _isFailed || _refusals.Count > 0)
        {
            _steps.Clear();
        }

        return _underWay > 0 || _steps.Count > 0 ? Begin() : EndRound();
    }

    private IReadOnlyList<ConvergerOutput> BeginRound()
    {
        _isWoken = false;
        _hold = TimeSpan.Zero;
        Phase = _isInDoubt ? ConvergerPhase.Claiming : ConvergerPhase.Reading;
        return [_isInDoubt ? new ConvergerOutput.Claim() : new ConvergerOutput.Read()];
    }

    private IReadOnlyList<ConvergerOutput> OnClaimed(long epoch)
    {
        Epoch = epoch;
        Phase = ConvergerPhase.Fencing;
        return [new ConvergerOutput.Fence(epoch)];
    }

    /// <summary>Lists the servers. The goal must be read first, so that the listing is never older than the goal.</summary>
    private IReadOnlyList<ConvergerOutput> Look()
    {
        if (_goal!.IsPaused)
        {
            Phase = ConvergerPhase.Idle;
            return Nothing;
        }

        if (_goal.Version != _spentVersion)
        {
            _spent.Clear();
            _spentVersion = _goal.Version;
        }

        Phase = ConvergerPhase.Gathering;
        return [new ConvergerOutput.Gather { Known = _recent.Expected(KnownServers()) }];
    }

    private IReadOnlyList<ConvergerOutput> Carry(bool wereVictimsRecorded)
    {
        var gap = _stuck.AddTo(_recent.Compare(_servers, _nowMs), _localMs);
        _builds.Observe(_servers, gap.Created, _goal!, _localMs);
        var plan = Planner.Plan(_goal!, _servers, _spent, _nowMs, limits.Plan with { MaxCreates = _builds.MaxCreates(_localMs) }, gap);
        _stuck.KeepOnly(plan.Unsettled);
        if (plan.IsConverged)
        {
            // A crash loop stays reported while its latest servers happen to run. Reconciliation wakes a group that has errors.
            _builds.Converged();
            var isOutdated = _goal!.IsDirty || _goal.HasErrors || _goal.Servers.Count > _servers.Count;
            return isOutdated || IsNews(_builds.Errors) ? Settle(_builds.Errors, isConverged: true, TimeSpan.Zero) : Rest();
        }

        if (!_goal!.IsDirty)
        {
            Phase = ConvergerPhase.Reading;
            return [new ConvergerOutput.MarkDirty(Epoch)];
        }

        // The desired size may have dropped again while the victims were being recorded. The next round selects the additional ones.
        var errors = Errors();
        if (plan.NewVictims.Count > 0 && !wereVictimsRecorded)
        {
            _report.Note(_servers, errors);
            Phase = ConvergerPhase.Recording;
            return [new ConvergerOutput.RecordVictims(Epoch, _goal.Version, plan.NewVictims, _servers) { Errors = errors }];
        }

        if (plan.Steps.Count == 0)
        {
            _failures = 0;
            var expectsProgress = plan.Waiting > CountUndeletable(gap);
            var pause = !expectsProgress && errors.Length > 0 ? limits.LastRetry : limits.Poll;
            return IsNews(errors) ? Settle(errors, isConverged: false, pause) : Pause(pause);
        }

        Phase = ConvergerPhase.Executing;
        foreach (var step in _recent.WithRetries(plan.Steps, _goal.LaunchVersion))
        {
            _steps.Enqueue(step);
        }

        return Begin();
    }

    /// <summary>Counts the servers that the plan waits for although they have survived many deletions.</summary>
    private int CountUndeletable(ListingGap gap)
    {
        var awaited = _servers.Where(server => !server.IsUnreachable).Select(server => server.Id).Where(gap.Deleted.Contains);
        return awaited.Intersect(_recent.ListedAfter(limits.MaxRetries), StringComparer.Ordinal).Count();
    }

    private List<ConvergerOutput> Begin()
    {
        var outputs = new List<ConvergerOutput>();
        while (_underWay < limits.MaxParallel && _steps.TryDequeue(out var step))
        {
            _underWay++;
            outputs.Add(new ConvergerOutput.Execute(Epoch, step));
        }

        return outputs;
    }

    private IReadOnlyList<ConvergerOutput> EndRound()
    {
        var refusals = _refusals.Distinct(StringComparer.Ordinal).ToArray();
        var (isStale, isFailed) = (_isStale, _isFailed);
        _refusals.Clear();
        _isStale = _isFailed = false;
        if (isStale || (_isDraining && !_hasUnrecordedServers))
        {
            return Stop(isStale ? "the cloud has seen a newer epoch" : "handed over");
        }

        if (refusals.Length > 0)
        {
            return Settle(Errors(refusals), isConverged: false, limits.LastRetry);
        }

        if (isFailed)
        {
            return Fail(_failure);
        }

        _failures = 0;
        var errors = Errors();
        return _hasUnrecordedServers || (errors.Length > 0 && IsNews(errors)) ? Settle(errors, isConverged: false, pause: null) : BeginRound();
    }

    private IReadOnlyList<ConvergerOutput> OnSettled()
    {
        _hasUnrecordedServers = false;
        if (!_settlesConverged)
        {
            return _pause is { } pause ? Pause(pause) : BeginRound();
        }

        // If the group was marked dirty during this round, the register keeps it dirty (invariant I8).
        return _goal!.IsDirty ? BeginRound() : Rest();
    }

    private IReadOnlyList<ConvergerOutput> Rest()
    {
        _failures = 0;
        Phase = ConvergerPhase.Idle;
        return _isWoken ? BeginRound() : Nothing;
    }

    /// <summary>Reports that another cluster owns the servers. A group that is being deleted ends without them.</summary>
    private IReadOnlyList<ConvergerOutput> YieldTo(string cluster)
    {
        if (_goal!.IsDeleting)
        {
            _servers = [];
            return Settle([], isConverged: true, TimeSpan.Zero);
        }

        return Settle([ServerErrors.OfOtherOwner(cluster)], isConverged: false, limits.LastRetry, isLost: true);
    }

    private IReadOnlyList<ConvergerOutput> Settle(IReadOnlyList<string> errors, bool isConverged, TimeSpan? pause, bool isLost = false)
    {
        _settlesConverged = isConverged;
        _pause = pause;
        _report.Note(_servers, errors);
        Phase = ConvergerPhase.Settling;
        var settle = new ConvergerOutput.Settle(Epoch, _goal!.Version, _servers, errors, isConverged);
        return [settle with { IsLost = isLost, IsDeleting = _goal.IsDeleting }];
    }

    private IReadOnlyList<ConvergerOutput> Fail(string error)
    {
        _failures++;
        var pause = TimeSpan.FromTicks(Math.Min(limits.LastRetry.Ticks, limits.FirstRetry.Ticks << Math.Min(_failures - 1, 20)));
        if (Phase is not (ConvergerPhase.Executing or ConvergerPhase.Gathering or ConvergerPhase.Fencing))
        {
            // The register itself failed, so it cannot record the error.
            return Pause(pause);
        }

        if (Phase is not ConvergerPhase.Executing)
        {
            // Without a listing, the report must keep every recorded server.
            _servers = KnownServers();
        }

        var isTimedOut = _failures >= limits.MaxRetries;
        var errors = isTimedOut ? Errors($"Timed out: {error}") : Errors();
        return _hasUnrecordedServers || (isTimedOut && IsNews(errors)) ? Settle(errors, isConverged: false, pause) : Pause(pause);
    }

    private IReadOnlyList<ConvergerOutput> Pause(TimeSpan delay)
    {
        Phase = ConvergerPhase.Pausing;
        return [new ConvergerOutput.StartTimer(++_timer, delay > _hold ? delay : _hold)];
    }

    /// <summary>Applies the cloud's Retry-After. The next pause lasts at least this long, and a wake cannot shorten it.</summary>
    private void Hold(TimeSpan? time)
    {
        if (time > _hold)
        {
            _hold = time.Value < LongestHold ? time.Value : LongestHold;
        }
    }

    private IReadOnlyList<ConvergerOutput> Stop(string reason)
    {
        if (Phase is ConvergerPhase.Stopped)
        {
            return Nothing;
        }

        Phase = ConvergerPhase.Stopped;
        return [new ConvergerOutput.Stop(reason)];
    }

    /// <summary>
    /// Records a successful step. A deleted server's token is marked as spent, because reusing it would not create a replacement.
    /// </summary>
    private void Spend(PlanStep step, in CloudAnswer answer)
    {
        if (step is PlanStep.Create create)
        {
            var id = answer.ServerId;
            if (answer.IsSpent || _servers.Any(server => string.Equals(server.Id, id, StringComparison.Ordinal)))
            {
                _spent.Add(create.Order.Token);
            }
            else
            {
                OnCreated(create.Order, id);
            }
        }
        else if (step is PlanStep.Delete delete)
        {
            _spent.Add(delete.Server.Token);
            _recent.Deleted(delete.Server.Id, _nowMs);
            _recent.Removed(delete.Server.Id);
        }
        else if (step is PlanStep.Disown disown)
        {
            _recent.Removed(disown.Server.Id);
        }
    }

    /// <summary>The ID is recorded at the end of this round, so that the next owner knows the server even if no listing shows it.</summary>
    private void OnCreated(ServerOrder order, string? id)
    {
        _recent.Created(order.Token, _nowMs);
        _builds.Created(order.Token, _localMs);
        if (id is not null)
        {
            var server = new CloudServer(id, ServerStatus.Build, order.Token, _nowMs, order.LaunchVersion) { Balancing = order.Balancing };
            _servers = [.. _servers, server];
            _hasUnrecordedServers = true;
        }
    }

    private CloudServer[] KnownServers() => [.. _servers.UnionBy(_goal!.Servers, server => server.Id, StringComparer.Ordinal)];

    private string[] Errors(params string[] ofRound) =>
    [
        .. ofRound,
        .. _builds.Errors,
        .. _stuck.Errors,
        .. ServerErrors.OfUndeletable(_recent.ListedAfter(limits.MaxRetries), limits.MaxRetries),
        .. ServerErrors.OfListing(_servers, _goal!.Servers),
    ];

    private bool IsNews(IReadOnlyList<string> errors) => _report.Differs(_servers, errors);
}
