namespace ActorDist.Management.Problems;

/// <summary>Turns one node's failures and dead letters into problems. It has no clock, is bounded in memory, and is thread-safe.</summary>
internal sealed class FailureLog
{
    private const int MinFailuresInLoop = 3;
    private const int MinCrashesInFamily = 20;
    private const int MinLastingDeadLetters = 100;
    private const int MinBurstOfDeadLetters = 1000;

    private static readonly TimeSpan MaxFailureGap = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RestartQuiet = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinFamilyCrashSpan = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PersistenceQuiet = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan DeadLetterQuiet = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinDeadLetterSpan = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly StreakTable _exceptions = new(MaxFailureGap);
    private readonly StreakTable _crashes = new(MaxFailureGap);
    private readonly StreakTable _familyCrashes = new(RestartQuiet);
    private readonly StreakTable _starts = new(MaxFailureGap);
    private readonly StreakTable _recoveries = new(MaxFailureGap);
    private readonly StreakTable _persists = new(MaxFailureGap);

    // Counted by exact recipient, because late replies to many short-lived actors are normal.
    private readonly StreakTable _deadLetters = new(DeadLetterQuiet);

    // Counted by family, because each request may have an entity of its own.
    private readonly StreakTable _unhandled = new(DeadLetterQuiet);

    public void AddFailure(FailureKind kind, string actor, string exception, DateTimeOffset now)
    {
        var family = ActorFamily.Of(actor);
        lock (_lock)
        {
            _exceptions.Add(family, actor, exception, now);
            switch (kind)
            {
                case FailureKind.Crash or FailureKind.Start:
                    _crashes.Add(actor, actor, exception, now);
                    _familyCrashes.Add(family, actor, exception, now);
                    if (kind is FailureKind.Start)
                        _starts.Add(family, actor, exception, now);
                    break;
                case FailureKind.Recovery:
                    _recoveries.Add(family, actor, exception, now);
                    break;
                case FailureKind.Persist:
                    _persists.Add(family, actor, exception, now);
                    break;
            }
        }
    }

    public void AddDeadLetter(string recipient, string messageType, DateTimeOffset now)
    {
        lock (_lock)
            _deadLetters.Add(recipient, recipient, messageType, now);
    }

    public void AddUnhandled(string actor, string messageType, DateTimeOffset now)
    {
        lock (_lock)
            _unhandled.Add($"{ActorFamily.Of(actor)} {messageType}", actor, messageType, now);
    }

    /// <param name="now">The current time.</param>
    /// <param name="staysStopped">Whether an actor has stopped for good. Its last failure then stays listed.</param>
    public List<Problem> Problems(DateTimeOffset now, Func<string, bool> staysStopped)
    {
        Streak[] crashes, familyCrashes, starts, recoveries, persists, deadLetters, unhandled;
        lock (_lock)
        {
            _exceptions.Read(now);
            crashes = _crashes.Read(now);
            familyCrashes = _familyCrashes.Read(now);
            starts = _starts.Read(now, streak => staysStopped(streak.Actor));
            recoveries = _recoveries.Read(now, streak => staysStopped(streak.Actor));
            persists = _persists.Read(now, streak => staysStopped(streak.Actor));
            deadLetters = _deadLetters.Read(now);
            unhandled = _unhandled.Read(now);
        }

        var loops = crashes.Where(streak => streak.Count >= MinFailuresInLoop && streak.IsOngoing(now, RestartQuiet)).ToArray();
        var loopingFamilies = loops.Select(streak => ActorFamily.Of(streak.Actor)).ToHashSet(StringComparer.Ordinal);
        Problem[] problems =
        [
            .. recoveries.Where(IsCurrent).Select(FailedRecovery),
            .. persists.Where(IsCurrent).Select(FailedPersist),
            .. ByFamily(loops).Select(RestartLoop),
            .. familyCrashes.Where(IsWidespread).Where(streak => !loopingFamilies.Contains(ActorFamily.Of(streak.Actor)))
                .Select(ManyCrashes),
            .. starts.Where(streak => staysStopped(streak.Actor)).Select(FailedStart),
            .. ByFamily(deadLetters.Where(IsSurge)).Select(DeadLetterSurge),
            .. ByFamily(unhandled.Where(IsSurge)).Select(family => UnhandledSurge(family[0])),
        ];
        return [.. problems.Select(problem => problem with { Subject = ActorFamily.Of(problem.Actor) })];

        bool IsCurrent(Streak streak) => staysStopped(streak.Actor) || streak.IsOngoing(now, PersistenceQuiet);
    }

    /// <summary>The last exception that one of these actors or their descendants has logged within a minute, or null.</summary>
    public string? LastException(DateTimeOffset now, params string[] actors)
    {
        lock (_lock)
        {
            return _exceptions.Read(now)
                .Where(streak => actors.Any(actor => $"{streak.Actor}/".StartsWith($"{actor}/", StringComparison.Ordinal)))
                .OrderBy(streak => streak.Last).Select(streak => streak.Detail).LastOrDefault();
        }
    }

    /// <summary>In an outage, each of many entities may fail only once. A single burst has ended before anybody can act on it.</summary>
    private static bool IsWidespread(Streak family) =>
        family.Count >= MinCrashesInFamily && family.Last - family.First >= MinFamilyCrashSpan;

    /// <summary>A hand-off drops a mailbox at once, so a moderate number of dead letters counts only if they keep coming.</summary>
    public static bool IsSurge(Streak streak) =>
        streak.Count >= MinBurstOfDeadLetters || (streak.Count >= MinLastingDeadLetters && streak.Last - streak.First >= MinDeadLetterSpan);

    /// <summary>Each family's streaks, the longest first.</summary>
    private static IEnumerable<Streak[]> ByFamily(IEnumerable<Streak> streaks) => streaks
        .OrderByDescending(streak => streak.Count).ThenBy(streak => streak.Actor, StringComparer.Ordinal)
        .GroupBy(streak => ActorFamily.Of(streak.Actor), StringComparer.Ordinal).Select(family => family.ToArray());

    private static Problem FailedRecovery(Streak streak) => new(
        ProblemChecks.Recovery,
        streak.Actor,
        streak.First,
        $"The actor failed to recover, and was stopped.{Recurrence(streak)}",
        "Check that the journal and the snapshot store are reachable, and that the actor can read its stored events and snapshot.")
    {
        Exception = streak.Detail,
    };

    private static Problem FailedPersist(Streak streak) => new(
        ProblemChecks.Persist,
        streak.Actor,
        streak.First,
        $"The actor failed to persist an event.{Recurrence(streak)}",
        "Check that the journal accepts writes, that the event can be serialized, and that no other actor has the same persistence ID.")
    {
        Exception = streak.Detail,
    };

    private static Problem RestartLoop(Streak[] family) => new(
        ProblemChecks.Restarts,
        family[0].Actor,
        family.Min(streak => streak.First),
        $"The actor keeps failing: {family[0].Count} times so far.{ActorFamily.Others(family.Length)}",
        "Fix the cause of the exception. The node's log has its stack trace.")
    {
        Exception = family[0].Detail,
    };

    private static Problem ManyCrashes(Streak streak) => new(
        ProblemChecks.Restarts,
        streak.Actor,
        streak.First,
        $"The actor and its siblings keep failing: {streak.Count} times so far.",
        "Check the services that these actors share, such as a database. The node's log has the stack traces.")
    {
        Exception = streak.Detail,
    };

    private static Problem FailedStart(Streak streak) => new(
        ProblemChecks.Restarts,
        streak.Actor,
        streak.First,
        "The actor failed to start, and was stopped.",
        "Fix the cause of the exception in its constructor or PreStart, and restart the node. A backoff supervisor would retry the start.")
    {
        Exception = streak.Detail,
    };

    private static Problem DeadLetterSurge(Streak[] family) => new(
        ProblemChecks.DeadLetters,
        family[0].Actor,
        family.Min(streak => streak.First),
        $"{family[0].Count} messages were not delivered. The last had the type {family[0].Detail}.{ActorFamily.Others(family.Length)}",
        "Check why the actor has stopped or was never started, whether senders use an old reference, and whether its mailbox is full.");

    private static Problem UnhandledSurge(Streak streak) => new(
        ProblemChecks.DeadLetters,
        streak.Actor,
        streak.First,
        $"{streak.Count} messages of the type {streak.Detail} were not handled.",
        "Add a handler for that type to the actor's current behaviour. In a shard region, make the extractor return its entity ID.");

    private static string Recurrence(Streak streak) => streak.Count == 1 ? "" : $" It and its siblings have failed {streak.Count} times.";
}

internal enum FailureKind
{
    /// <summary>An actor logged an exception. That alone is no problem, but it may explain one.</summary>
    Logged,

    /// <summary>A supervisor restarted, resumed or stopped the actor.</summary>
    Crash,

    /// <summary>A crash in the actor's constructor or PreStart. By default, the supervisor then stops it.</summary>
    Start,

    Recovery,

    Persist,
}
