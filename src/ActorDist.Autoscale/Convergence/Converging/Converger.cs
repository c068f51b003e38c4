using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>
/// One owner's work for one group: claim it, tell the cloud the epoch, then round after round read what the group should be, list what it
/// is, plan, record victims, and do a bounded number of steps, until the plan is empty and nobody has marked the group dirty meanwhile.
/// <para>
/// Whatever ends unknown, in the register or in the cloud, may still be done later. So before the next plan the owner claims the group
/// again and fences the cloud with the new epoch: from then on what was under way is either listed or refused for ever. That also makes
/// a second owner harmless: of two, the cloud and the register obey only the one that claimed last.
/// </para>
/// Without clock, randomness or I/O; not thread-safe. Every method returns what is to be done next.
/// </summary>
/// <param name="limits">Bounds and delays.</param>
public sealed class Converger(ConvergerLimits limits)
{
    /// <summary>The longest time that a cloud can ask to be left alone for: a wrong number must not end a group.</summary>
    private static readonly TimeSpan LongestHold = TimeSpan.FromMinutes(10);

    private static readonly IReadOnlyList<ConvergerOutput> Nothing = [];

    private readonly Queue<PlanStep> _steps = new();
    private readonly HashSet<string> _spent = new(StringComparer.Ordinal);
    private readonly List<string> _refusals = [];
    private readonly RecentChanges _recent = new(limits.ListingLag);
    private readonly StuckServers _stuck = new(limits);
    private readonly BuildBackoff _builds = new(limits);
    private ConvergenceGoal? _goal;
    private IReadOnlyList<CloudServer> _servers = [];
    private string? _reported = "";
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

    /// <summary>What the converger is doing.</summary>
    public ConvergerPhase Phase { get; private set; }

    /// <summary>The epoch that was claimed last; 0 before the first.</summary>
    public long Epoch { get; private set; }

    /// <summary>The group as last read; null before the first time.</summary>
    public ConvergenceGoal? Goal => _goal;

    /// <summary>Somebody decided something about the group, or wants it looked at.</summary>
    public IReadOnlyList<ConvergerOutput> Wake()
    {
        if (Phase is ConvergerPhase.Idle || (Phase is ConvergerPhase.Pausing && _hold == TimeSpan.Zero))
        {
            return BeginRound();
        }

        _isWoken = true;
        return Nothing;
    }

    /// <summary>The group is to have another owner: what is under way ends, nothing new begins, then comes a stop.</summary>
    public IReadOnlyList<ConvergerOutput> Drain()
    {
        _isDraining = true;
        return Phase is ConvergerPhase.Idle or ConvergerPhase.Pausing ? Stop("handed over") : Nothing;
    }

    /// <summary>A timer's time is over.</summary>
    public IReadOnlyList<ConvergerOutput> OnTimer(long number) =>
        Phase is ConvergerPhase.Pausing && number == _timer ? BeginRound() : Nothing;

    /// <summary>The register answered a claim, a read, a mark, victims or a settlement.</summary>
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
                _reported = null;
                return Fail(reply.Error);
        }

        _goal = reply.Goal!;
        return Phase switch
        {
            ConvergerPhase.Claiming => OnClaimed(reply.Epoch),
            ConvergerPhase.Recording => Carry(wereVictimsRecorded: true),
            ConvergerPhase.Settling => OnSettled(),
            _ => Look(),
        };
    }

    /// <summary>The cloud answered the fence.</summary>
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
            case CloudOutcome.Stale:
                return Stop("the cloud has seen a newer epoch");
            default:
                Hold(answer.RetryAfter);
                return Fail(answer.Error);
        }
    }

    /// <summary>The cloud listed the servers, or did not.</summary>
    /// <param name="listing">The servers.</param>
    /// <param name="nowMs">The time of this node, Unix time in milliseconds: used where the cloud does not tell its own.</param>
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
        return Carry(wereVictimsRecorded: false);
    }

    /// <summary>The cloud answered a step.</summary>
    /// <param name="step">The step.</param>
    /// <param name="answer">How it ended.</param>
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

        // After the first trouble nothing new begins: what is true now must be looked at first.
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

    /// <summary>The goal is known; what is there is looked at after it, never before.</summary>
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
        _builds.Observe(_servers, gap.Created, _goal!.LaunchVersion, _localMs);
        var plan = Planner.Plan(_goal, _servers, _spent, _nowMs, limits.Plan with { MaxCreates = _builds.MaxCreates(_localMs) }, gap);
        _stuck.KeepOnly(plan.Unsettled);
        if (plan.IsConverged)
        {
            _builds.Reset();
            var isOutdated = _goal.IsDirty || _goal.HasErrors || _goal.Servers.Count > _servers.Count;
            return isOutdated || IsNews([]) ? Settle([], isConverged: true, TimeSpan.Zero) : Rest();
        }

        if (!_goal!.IsDirty)
        {
            Phase = ConvergerPhase.Reading;
            return [new ConvergerOutput.MarkDirty(Epoch)];
        }

        // The goal may have dropped again while victims were recorded. The next round chooses the additional ones.
        var errors = Errors();
        if (plan.NewVictims.Count > 0 && !wereVictimsRecorded)
        {
            _reported = ReportOf(errors);
            Phase = ConvergerPhase.Recording;
            return [new ConvergerOutput.RecordVictims(Epoch, _goal.Version, plan.NewVictims, _servers) { Errors = errors }];
        }

        if (plan.Steps.Count == 0)
        {
            _failures = 0;
            var pause = plan.Waiting == 0 && errors.Length > 0 ? limits.LastRetry : limits.Poll;
            return IsNews(errors) ? Settle(errors, isConverged: false, pause) : Pause(pause);
        }

        Phase = ConvergerPhase.Executing;
        foreach (var step in _recent.WithRetries(plan.Steps, _goal.LaunchVersion))
        {
            _steps.Enqueue(step);
        }

        return Begin();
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

        // Somebody marked the group dirty while it was being converged: the register kept the mark (invariant I8).
        return _goal!.IsDirty ? BeginRound() : Rest();
    }

    private IReadOnlyList<ConvergerOutput> Rest()
    {
        _failures = 0;
        Phase = ConvergerPhase.Idle;
        return _isWoken ? BeginRound() : Nothing;
    }

    private IReadOnlyList<ConvergerOutput> Settle(IReadOnlyList<string> errors, bool isConverged, TimeSpan? pause)
    {
        _settlesConverged = isConverged;
        _pause = pause;
        _reported = ReportOf(errors);
        Phase = ConvergerPhase.Settling;
        return [new ConvergerOutput.Settle(Epoch, _goal!.Version, _servers, errors, isConverged)];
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

    /// <summary>The cloud wants to be left alone: the next pause is as long, and nobody ends it before.</summary>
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

    /// <summary>A token whose server exists no more creates nothing: another must be taken for its replacement.</summary>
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
        .. _servers.Where(server => server.IsUnreachable)
            .Select(server => $"The state of server {server.Id} is unknown, so it is not replaced: {server.Fault}"),
    ];

    private bool IsNews(IReadOnlyList<string> errors) => !string.Equals(_reported, ReportOf(errors), StringComparison.Ordinal);

    private string ReportOf(IReadOnlyList<string> errors) =>
        string.Join(' ', errors.Concat(_servers.Select(server => $"{server.Id}:{(int)server.Status}{(server.Unserved.Any() ? "-" : "")}")
            .Order(StringComparer.Ordinal)));
}

/// <summary>What a converger is doing.</summary>
public enum ConvergerPhase
{
    /// <summary>Nothing: the group is what it should be, as far as is known, or it is paused.</summary>
    Idle,

    /// <summary>Taking a new epoch.</summary>
    Claiming,

    /// <summary>Telling the cloud the epoch.</summary>
    Fencing,

    /// <summary>Reading what the group should be.</summary>
    Reading,

    /// <summary>Listing what it is.</summary>
    Gathering,

    /// <summary>Recording victims.</summary>
    Recording,

    /// <summary>Calls to the cloud are under way.</summary>
    Executing,

    /// <summary>Reporting and clearing the dirty mark.</summary>
    Settling,

    /// <summary>Waiting for servers that build, or after a failure.</summary>
    Pausing,

    /// <summary>Over.</summary>
    Stopped,
}
