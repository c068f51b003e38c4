using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Groups.Schedules;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Autoscale.Convergence.Running.ConvergenceProtocol;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// The sharded entity that owns a group. It runs a <see cref="Converger"/> against the group's register and the cloud, and fires the
/// group's schedules. A handoff waits for the converger's in-flight calls.
/// </summary>
internal sealed class ConvergerActor : UntypedActor, IWithTimers
{
    /// <summary>The pause between attempts to mark servers. A locked one refuses every attempt.</summary>
    private static readonly TimeSpan MarkInterval = TimeSpan.FromMinutes(10);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly CancellationTokenSource _stopped = new();
    private readonly ConvergenceParts _parts;
    private readonly Converger _converger;
    private readonly string _group;
    private readonly RoundPacer _pacer;
    private ConvergerOutput? _delayedRound;
    private IReadOnlyList<GroupSchedule> _recordedSchedules = [];
    private IReadOnlyList<GroupSchedule> _schedules = [];
    private IReadOnlyList<string> _loggedErrors = [];
    private long? _markedAt;
    private bool _isFiring;
    private bool _isDrained;

    /// <summary>Creates the actor. Use <see cref="Props"/> to start it.</summary>
    public ConvergerActor(string group, ConvergenceParts parts)
    {
        _group = group;
        _parts = parts;
        _converger = new Converger(parts.Settings.Converger);
        _pacer = new RoundPacer(parts.Settings, parts.Budget);
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Creates the entity's props.</summary>
    /// <param name="group">The entity ID, as <c>TENANT/ID</c>.</param>
    /// <param name="parts">The entity's dependencies.</param>
    public static Props Props(string group, ConvergenceParts parts) => Akka.Actor.Props.Create<ConvergerActor>(group, parts);

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Wake:
                Do(_converger.Wake());
                break;
            case Drain:
                _isDrained = true;
                Do(_converger.Drain());
                StartRound();
                break;
            case RoundDue:
                StartRound();
                break;
            case RecordReply reply:
                Do(_converger.OnRecord(reply));
                TrackSchedules();
                break;
            case Fenced fenced:
                Do(_converger.OnFenced(fenced.Answer));
                break;
            case CloudListing listing:
                MarkIfNeeded(listing);
                Do(_converger.OnGathered(listing, NowMs));
                break;
            case Marked marked:
                if (marked.Answer.Outcome is not CloudOutcome.Done)
                    _log.Warning("Group {Group}: cannot mark a server with the cluster ID: {Error}", _group, marked.Answer.Error);
                break;
            case Stepped stepped:
                Log(stepped);
                Do(_converger.OnStepEnded(stepped.Step, stepped.Answer));
                break;
            case Paused paused:
                Do(_converger.OnTimer(paused.Number));
                break;
            case Fired fired:
                OnFired(fired);
                break;
            case ScheduleDue:
                FireWhatIsDue();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <inheritdoc />
    protected override void PostStop()
    {
        if (_converger.Goal is not { IsDirty: false, Schedules.Count: 0 })
            _parts.FollowUps.Add(_group);
        _stopped.Cancel();
        _stopped.Dispose();
    }

    private long NowMs => _parts.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Suppresses start and stop messages for clean groups, which would flood the log in a large fleet.</summary>
    private bool IsAtRest => _converger.Goal is { IsDirty: false };

    private void Do(IReadOnlyList<ConvergerOutput> outputs)
    {
        foreach (var output in outputs)
        {
            switch (output)
            {
                case ConvergerOutput.Claim or ConvergerOutput.Read:
                    Pace(output);
                    break;
                case ConvergerOutput.MarkDirty mark:
                    Record(_parts.Records.MarkDirtyAsync(_group, mark));
                    break;
                case ConvergerOutput.RecordVictims victims:
                    _log.Info("Group {Group}: selected {Victims} for deletion", _group, string.Join(' ', victims.Victims));
                    LogNew(victims.Errors);
                    Record(_parts.Records.RecordVictimsAsync(_group, victims));
                    break;
                case ConvergerOutput.Settle settle:
                    LogNew(settle.Errors);
                    Record(_parts.Records.SettleAsync(_group, settle));
                    break;
                case ConvergerOutput.Fence fence:
                    if (!IsAtRest)
                        _log.Info("Group {Group}: claimed with epoch {Epoch}", _group, fence.Epoch);
                    _ = _parts.Cloud.FenceAsync(_group, fence.Epoch, _stopped.Token)
                        .PipeTo(Self, Self, answer => new Fenced(answer), e => new Fenced(Unknown(e)));
                    break;
                case ConvergerOutput.Gather gather:
                    _ = ServerInventory.ReadAsync(_parts.Cloud, _group, gather.Known, _stopped.Token)
                        .PipeTo(Self, Self, failure: e => new CloudListing([], e.Message));
                    break;
                case ConvergerOutput.Execute execute:
                    _ = ExecuteAsync(execute)
                        .PipeTo(Self, Self, answer => new Stepped(execute.Step, answer), e => new Stepped(execute.Step, Unknown(e)));
                    break;
                case ConvergerOutput.StartTimer timer:
                    Timers.StartSingleTimer(nameof(Paused), new Paused(timer.Number), timer.Delay);
                    break;
                case ConvergerOutput.Stop stop:
                    if (!IsAtRest || !_isDrained)
                        _log.Info("Group {Group}: owner with epoch {Epoch} stops: {Reason}", _group, _converger.Epoch, stop.Reason);
                    Context.Stop(Self);
                    break;
            }
        }
    }

    private Task<CloudAnswer> ExecuteAsync(ConvergerOutput.Execute execute) => execute.Step switch
    {
        PlanStep.Create create => _parts.Cloud.CreateAsync(_group, execute.Epoch, create.Order, _stopped.Token),
        PlanStep.Delete delete => _parts.Cloud.DeleteAsync(_group, execute.Epoch, delete.Server.Id, _stopped.Token),
        PlanStep.Disown disown => _parts.Cloud.DisownAsync(_group, execute.Epoch, disown.Server.Id, _stopped.Token),
        PlanStep.Attach attach => _parts.Cloud.AttachAsync(_group, execute.Epoch, attach.Server.Id, attach.Balancer, _stopped.Token),
        PlanStep.Drain drain => _parts.Cloud.DrainAsync(_group, execute.Epoch, drain.Server.Id, drain.Balancer, _stopped.Token),
        PlanStep.Detach detach => _parts.Cloud.DetachAsync(_group, execute.Epoch, detach.Server.Id, detach.Balancer, _stopped.Token),
        _ => throw new NotSupportedException($"no step {execute.Step.GetType().Name}"),
    };

    /// <summary>Marks the servers that 0.1.1652 left unmarked, and those that a takeover had to skip. No round waits for it.</summary>
    private void MarkIfNeeded(CloudListing listing)
    {
        var isDue = _markedAt is not { } at || _parts.Time.GetElapsedTime(at) >= MarkInterval;
        if (listing is not { NeedsMarks: true, OtherOwner: null } || !isDue)
            return;
        _markedAt = _parts.Time.GetTimestamp();
        _ = _parts.Cloud.MarkAsync(_group, _converger.Epoch, _stopped.Token)
            .PipeTo(Self, Self, answer => new Marked(answer), e => new Marked(Unknown(e)));
    }

    private void Record(Task<RecordReply> command) =>
        _ = command.PipeTo(Self, Self, failure: e => new RecordReply(RecordOutcome.Unknown, Error: e.Message));

    private void Pace(ConvergerOutput round)
    {
        _delayedRound = round;
        var delay = _pacer.Delay(_converger.Goal?.Version ?? 0, _parts.Time.GetElapsedTime(0));
        if (delay > TimeSpan.Zero)
            Timers.StartSingleTimer(nameof(RoundDue), new RoundDue(), delay);
        else
            StartRound();
    }

    private void StartRound()
    {
        if (_delayedRound is not null)
            Record(_delayedRound is ConvergerOutput.Claim ? _parts.Records.ClaimAsync(_group) : _parts.Records.ReadAsync(_group));
        _delayedRound = null;
    }

    private void TrackSchedules()
    {
        if (!_isFiring && _converger.Goal is { } goal && !goal.Schedules.SequenceEqual(_recordedSchedules))
            _schedules = _recordedSchedules = goal.Schedules;
        FireWhatIsDue();
    }

    /// <summary>Fires the runs that are due, or sets the timer for the next one.</summary>
    private void FireWhatIsDue()
    {
        if (_converger.Phase is ConvergerPhase.Stopped || _isFiring || _converger.Goal is { IsDeleting: true }
            || ScheduleClock.NextWork(_schedules, NowMs, (long)_parts.Settings.MisfireWindow.TotalMilliseconds) - NowMs is not { } waitMs)
        {
            return;
        }

        if (waitMs > 0)
        {
            var wait = TimeSpan.FromMilliseconds(Math.Min(waitMs + 1, TimeSpan.MillisecondsPerDay));
            Timers.StartSingleTimer(nameof(ScheduleDue), ScheduleDue.Instance, wait);
            return;
        }

        _isFiring = true;
        _ = ScheduleRunner.CatchUpAsync(_group, _parts, _log, _stopped.Token)
            .PipeTo(Self, Self, schedules => new Fired(schedules), e => new Fired(null, e));
    }

    private void OnFired(Fired fired)
    {
        _isFiring = false;
        if (fired.Error is { } error)
            _log.Warning(error, "Group {Group}: a scheduled policy failed and will be retried", _group);
        if (fired.Schedules is null)
        {
            Timers.StartSingleTimer(nameof(Wake), new Wake(_group), _parts.Settings.Converger.Poll);
            return;
        }

        _schedules = fired.Schedules;
        FireWhatIsDue();
        Do(_converger.Wake());
    }

    private void Log(Stepped stepped)
    {
        if (stepped.Answer.Outcome is not CloudOutcome.Done)
        {
            _log.Warning("Group {Group}: {Step}: {Outcome}: {Error}", _group, stepped.Step.Words, stepped.Answer.Outcome, stepped.Answer.Error);
        }
        else if (stepped.Step is PlanStep.Delete { Server.Status: ServerStatus.Error or ServerStatus.Shutoff })
        {
            _log.Warning("Group {Group}: {Step}", _group, stepped.Step.Words);
        }
    }

    private void LogNew(IReadOnlyList<string> errors)
    {
        foreach (var error in errors.Except(_loggedErrors, StringComparer.Ordinal))
            _log.Warning("Group {Group}: {Error}", _group, error);
        _loggedErrors = errors;
    }

    private static CloudAnswer Unknown(Exception e) => new(CloudOutcome.Unknown, e.Message);

    private sealed record Fenced(CloudAnswer Answer) : INoSerializationVerificationNeeded;

    private sealed record Marked(CloudAnswer Answer) : INoSerializationVerificationNeeded;

    private sealed record Stepped(PlanStep Step, CloudAnswer Answer) : INoSerializationVerificationNeeded;

    private sealed record Paused(long Number) : INoSerializationVerificationNeeded;

    private sealed record Fired(IReadOnlyList<GroupSchedule>? Schedules, Exception? Error = null) : INoSerializationVerificationNeeded;

    private sealed record RoundDue : INoSerializationVerificationNeeded;

    private sealed record ScheduleDue : INoSerializationVerificationNeeded
    {
        public static ScheduleDue Instance { get; } = new();
    }
}

/// <summary>The dependencies that all group owners on a node share.</summary>
internal sealed record ConvergenceParts(IGroupRecords Records, ICloud Cloud, ConvergenceSettings Settings, TimeProvider Time)
{
    /// <summary>The groups that this node's sweep must check.</summary>
    internal FollowUps FollowUps { get; init; } = new();

    internal RoundBudget Budget { get; } = new();
}
