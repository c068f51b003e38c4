using System.Diagnostics;
using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Management.Problems;

/// <summary>Keeps the list of one actor system's problems. The dashboard, the doctor and the testbed all read it.</summary>
internal sealed class ProblemWatch : IExtension, IFailureSink
{
    /// <summary>Keeps the list short enough to fit in one frame, beside the rest of the node's report.</summary>
    public const int MaxProblemsPerCheck = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>Several times as long as all of Akka's default shutdown phases together.</summary>
    private static readonly TimeSpan ShutdownGrace = TimeSpan.FromMinutes(5);

    private readonly ExtendedActorSystem _system;
    private readonly FailureLog _failures = new();
    private readonly MailboxWatch _mailboxes = new();
    private readonly ProgressWatch _progress = new();
    private readonly LostMessageLog _lost = new();
    private readonly ActorWalk _walk;
    private readonly StoppedActors _stopped;
    private readonly ClusterWatch _cluster;
    private readonly long _startTimestamp = Stopwatch.GetTimestamp();
    private volatile RecurrenceLog? _recurrences = new();
    private volatile LossLog? _losses = new();
    private volatile IReadOnlyList<Problem> _problems = [];
    private volatile IReadOnlyList<Problem> _allProblems = [];
    private DateTimeOffset? _stoppingSince;

    private ProblemWatch(ExtendedActorSystem system)
    {
        _system = system;
        _walk = new ActorWalk(system);
        _stopped = new StoppedActors(system);
        _cluster = new ClusterWatch(system);
        new FailureTap(system, this).Subscribe();
        _ = RunAsync();
    }

    public DateTimeOffset StartedAt { get; } = DateTimeOffset.UtcNow;

    /// <summary>The result of the last check, which is a few seconds old at most.</summary>
    public IReadOnlyList<Problem> Problems => _problems;

    /// <summary>The same, without the limit for each kind.</summary>
    public IReadOnlyList<Problem> AllProblems => _allProblems;

    /// <summary>The application's lost messages since the start, also those that were too few for a problem.</summary>
    public IReadOnlyList<LostCount> Lost => _losses?.Totals ?? [];

    public ActorStatistics Statistics { get; } = new();

    /// <summary>Gets <see cref="AllProblems"/> after each check. A shutdown solves nothing, so its empty list is left out.</summary>
    public Action<IReadOnlyList<Problem>>? Listener { get; set; }

    /// <summary>Monotonic, so that a step of the wall clock neither raises nor clears a problem.</summary>
    private DateTimeOffset Now => StartedAt + Stopwatch.GetElapsedTime(_startTimestamp);

    /// <summary>Returns the system's watch. The first call starts it, and may come while the system is still being created.</summary>
    public static ProblemWatch Of(ActorSystem system) => system.WithExtension<ProblemWatch, Provider>();

    /// <summary>Starts the watch, and returns a function that lists each problem on a line. ActorDist.Faults calls it by name.</summary>
    public static Func<string[]> Lines(ActorSystem system)
    {
        var watch = Of(system);
        return () => [.. watch.Problems.Select(problem => $"{problem.Describe()} {problem.Remedy}")];
    }

    /// <summary>Keeps the oldest problems of each check, and counts the rest in the last one that is kept.</summary>
    public static IEnumerable<Problem> Limit(IEnumerable<Problem> problems)
    {
        foreach (var check in problems.GroupBy(problem => problem.Check, StringComparer.Ordinal))
        {
            var kept = check.OrderBy(problem => problem.Since).Take(MaxProblemsPerCheck).ToArray();
            if (check.Count() - kept.Length is > 0 and var omitted)
                kept[^1] = kept[^1] with { Message = $"{kept[^1].Message} Problems of this kind that are not listed: {omitted}." };
            foreach (var problem in kept)
                yield return problem;
        }
    }

    /// <summary>
    /// For an ActorDist node. Its disk decides which cluster it belongs to, so there is no search for a second one. Its protocols resend
    /// by design, and its doctor has a check for each store and for the cloud, so recurring warnings and drops are not listed again.
    /// </summary>
    public void LeaveToNodeDoctor()
    {
        _cluster.Split = null;
        _recurrences = null;
        _losses = null;
    }

    void IFailureSink.FailedToRecover(string actor, Exception cause) => Add(FailureKind.Recovery, actor, cause);

    void IFailureSink.FailedToPersist(string actor, Exception cause) => Add(FailureKind.Persist, actor, cause);

    void IFailureSink.Crashed(string actor, Exception cause)
    {
        Statistics.Restarts.Increment(cause.GetBaseException().GetType().Name);
        Add(cause is ActorInitializationException ? FailureKind.Start : FailureKind.Crash, actor, cause);
    }

    void IFailureSink.Logged(string actor, Exception cause) => Add(FailureKind.Logged, actor, cause);

    void IFailureSink.Failed(string actor, LoggedFailure failure) => _recurrences?.AddFailure(actor, failure, Now);

    void IFailureSink.Dropped(string actor, Type messageType)
    {
        Statistics.DeadLetters.Increment(messageType.Name);
        _recurrences?.AddDropped(actor, messageType.Name, Now);
        if (LossLog.Matters(messageType))
            _losses?.AddDropped(actor, messageType.Name, Now);
    }

    void IFailureSink.Undelivered(string recipient, Type messageType)
    {
        Statistics.DeadLetters.Increment(messageType.Name);
        _failures.AddDeadLetter(recipient, messageType.Name, Now);

        // Akka's own messages, such as Terminated and PoisonPill, routinely reach an actor that has just stopped.
        if (!LoggedFailure.IsAkkas(messageType))
            _recurrences?.AddUndelivered(recipient, messageType.Name, Now);
        if (LossLog.Matters(messageType))
            _losses?.AddUndelivered(recipient, messageType.Name, Now);
    }

    void IFailureSink.Unsent(string peer, Type messageType)
    {
        if (!LossLog.Matters(messageType))
            return;

        // The check of the membership reports a member that cannot be reached.
        if (_cluster.IsStranger(peer))
            _losses?.AddUnsent(peer, messageType.Name, Now);
        else
            _losses?.Count(messageType.Name);
    }

    void IFailureSink.Unhandled(string actor, Type messageType)
    {
        Statistics.DeadLetters.Increment(messageType.Name);
        _failures.AddUnhandled(actor, messageType.Name, Now);
        if (LossLog.Matters(messageType))
            _losses?.AddDropped(actor, messageType.Name, Now);
    }

    void IFailureSink.Lost(LostMessage message)
    {
        _lost.Add(message, Now);

        // A serializer may be missing for a moment while a node starts.
        if (message.Kind is not LossKind.NoSerializer)
            _losses?.Count(message.Type ?? "of unknown type");
    }

    void IFailureSink.Refused(Address peer) => _cluster.Split?.Seeds.Refused(peer);

    private void Add(FailureKind kind, string actor, Exception cause) => _failures.AddFailure(kind, actor, ExceptionText.Of(cause), Now);

    private async Task RunAsync()
    {
        await Task.Delay(Interval).ConfigureAwait(false);
        if (!ActorAccess.IsBound)
            _system.Log.Warning("With this version of Akka.NET, stuck actors, routers and remotely deployed actors may not be checked.");
        while (!_system.WhenTerminated.IsCompleted)
        {
            try
            {
                var problems = await CheckAsync(Now);
                _allProblems = IsStopping() ? CheckShutdown(Now) : problems;
            }
            catch (Exception e)
            {
                _allProblems = [FailureToCheck(e)];
            }

            _problems = [.. ProblemChecks.Sorted(Limit(_allProblems))];
            if (_allProblems.Count > 0 || !IsStopping())
                Notify();
            await Task.Delay(Interval);
        }
    }

    private void Notify()
    {
        try
        {
            Listener?.Invoke(_allProblems);
        }
        catch (Exception e)
        {
            _system.Log.Warning(e, "The start or end of a problem could not be logged");
        }
    }

    /// <summary>A node that shuts down stops actors that still get messages. That is no problem.</summary>
    private bool IsStopping() => _system.TryGetExtension<CoordinatedShutdown>(out var shutdown) && shutdown.ShutdownReason is not null;

    private Problem[] CheckShutdown(DateTimeOffset now)
    {
        var since = _stoppingSince ??= now;
        if (now - since < ShutdownGrace)
            return [];
        const string Remedy = "Check the node's log for a coordinated shutdown task or an actor that does not finish.";
        return [new Problem(ProblemChecks.Membership, Actor: "", since, "The node is shutting down, and has not finished.", Remedy)];
    }

    private async Task<Problem[]> CheckAsync(DateTimeOffset now)
    {
        if (IsStopping())
            return [];
        var stuck = _progress.Check(now);
        foreach (var actor in _walk.Step())
        {
            _progress.Visit(actor, now);
            _mailboxes.Visit(actor, now);
            _cluster.Visit(actor);
            Statistics.Visit(actor);
        }

        if (_walk.HasEndedPass)
            Statistics.EndPass();
        _stopped.BeginCheck();
        var failures = _failures.Problems(now, _stopped.StaysStopped);
        var lost = _lost.Problems(now, _cluster.UpSince);
        Problem[] problems = [.. failures, .. lost, .. stuck, .. _mailboxes.Check(now), .. await _cluster.CheckAsync(now)];
        Problem[] listed = [.. problems.Select(problem => WithException(problem, now)), .. _recurrences?.Problems(now, failures) ?? []];
        return [.. listed, .. _losses?.Problems(now, listed) ?? []];
    }

    private Problem WithException(Problem problem, DateTimeOffset now)
    {
        if (problem.Exception is not null || problem.Actor.Length == 0)
            return problem;

        // A problem can outlast the memory of the exception that caused it.
        var logged = _failures.LastException(now, problem.Actor, problem.Actor + LocalRegions.CoordinatorSuffix);
        var earlier = _allProblems.FirstOrDefault(each => (each.Check, each.Actor) == (problem.Check, problem.Actor));
        return problem with { Exception = logged ?? earlier?.Exception };
    }

    private Problem FailureToCheck(Exception cause)
    {
        var earlier = _problems.FirstOrDefault(problem => problem.Check is ProblemChecks.Monitoring);
        if (earlier is null)
            _system.Log.Warning(cause, "The search for problems failed");
        const string Remedy = "Check that ActorDist supports this version of Akka.NET. The node's log has the stack trace.";
        return new Problem(ProblemChecks.Monitoring, Actor: "", earlier?.Since ?? Now, "The search for problems fails.", Remedy)
        {
            Exception = ExceptionText.Of(cause),
        };
    }

    internal sealed class Provider : ExtensionIdProvider<ProblemWatch>
    {
        public override ProblemWatch CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
