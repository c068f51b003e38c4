using ActorDist.Management.AkkaBindings;
using Akka.Event;

namespace ActorDist.Management.Problems;

/// <summary>
/// Counts an application's lost messages by type, and reports a loss that keeps recurring, however low its rate. It has no clock, is
/// bounded in memory, and is thread-safe.
/// </summary>
internal sealed class LossLog
{
    /// <summary>A hand-off loses its messages within a moment, so the hand-offs of a rolling restart stay below this.</summary>
    private const int MinActiveSeconds = 10;

    private const int MaxListedTypes = 10;

    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    /// <summary>Our own protocols resend what is lost.</summary>
    private static readonly string[] OwnAssemblies =
    [
        "ActorDist.Agent", "ActorDist.Cluster", "ActorDist.Coordination", "ActorDist.Coordination.Embedded", "ActorDist.Core",
        "ActorDist.Dashboard", "ActorDist.Faults", "ActorDist.Management",
    ];

    private readonly Lock _lock = new();
    private readonly BoundedTally _totals = new();
    private readonly StreakTable _undelivered = new(MaxGap);
    private readonly StreakTable _dropped = new(MaxGap);
    private readonly StreakTable _unsent = new(MaxGap);

    /// <summary>The types with the most losses since the start, and their numbers.</summary>
    public IReadOnlyList<LostCount> Totals =>
    [
        .. _totals.Read().Where(total => total.Value > 0).OrderByDescending(total => total.Value).Take(MaxListedTypes)
            .Select(total => new LostCount(total.Key, total.Value)),
    ];

    /// <summary>Akka's own messages routinely go unread, such as a PoisonPill to a stopped actor, or SaveSnapshotSuccess.</summary>
    public static bool Matters(Type message) => !LoggedFailure.IsAkkas(message)
        && !message.IsAssignableTo(typeof(IDeadLetterSuppression))
        && !OwnAssemblies.Contains(message.Assembly.GetName().Name, StringComparer.Ordinal);

    /// <summary>Only counts a loss that another check reports.</summary>
    public void Count(string messageType) => _totals.Increment(messageType);

    /// <summary>Adds a dead letter. Those of one type add up over all recipients.</summary>
    public void AddUndelivered(string recipient, string messageType, DateTimeOffset now)
    {
        // A late reply to a short-lived actor is harmless, unless the same actor keeps getting them.
        var isLate = ActorFamily.HasGeneratedName(recipient);
        if (!isLate)
            Count(messageType);
        lock (_lock)
            _undelivered.Add(isLate ? $"{recipient} {messageType}" : messageType, recipient, messageType, now);
    }

    /// <summary>Adds a message that reached an actor, which had no handler for it or discarded it.</summary>
    public void AddDropped(string actor, string messageType, DateTimeOffset now)
    {
        Count(messageType);
        lock (_lock)
            _dropped.Add($"{ActorFamily.Of(actor)} {messageType}", actor, messageType, now);
    }

    /// <summary>Adds a message that could not be sent to a host and port outside the cluster.</summary>
    public void AddUnsent(string peer, string messageType, DateTimeOffset now)
    {
        Count(messageType);
        lock (_lock)
            _unsent.Add($"{peer} {messageType}", peer, messageType, now);
    }

    /// <param name="now">The current time.</param>
    /// <param name="listed">The other problems. A faster loss is among them already.</param>
    public List<Problem> Problems(DateTimeOffset now, IEnumerable<Problem> listed)
    {
        var families = listed.Where(problem => problem.Check is ProblemChecks.DeadLetters)
            .Select(problem => ActorFamily.Of(problem.Actor)).ToHashSet(StringComparer.Ordinal);
        lock (_lock)
        {
            return
            [
                .. Lasting(_undelivered).Where(IsUnlisted).Select(Undelivered),
                .. Lasting(_dropped).Where(IsUnlisted).Select(Dropped),
                .. Lasting(_unsent).Select(Unsent),
            ];
        }

        IEnumerable<Streak> Lasting(StreakTable table) =>
            table.Read(now).Where(streak => streak.ActiveSeconds >= MinActiveSeconds && streak.IsOngoing(now, Quiet));

        bool IsUnlisted(Streak streak) => !families.Contains(ActorFamily.Of(streak.Actor));
    }

    private static Problem Undelivered(Streak streak) => new(
        ProblemChecks.DeadLetters,
        streak.Actor,
        streak.First,
        $"{streak.Count} messages of the type {streak.Detail} were not delivered. The last was for this actor.",
        "Check why the actor has stopped or was never started. If the loss is intended, mark the type IDeadLetterSuppression.")
    {
        Subject = $"undelivered {streak.Detail}",
    };

    private static Problem Dropped(Streak streak) => new(
        ProblemChecks.DeadLetters,
        streak.Actor,
        streak.First,
        $"{streak.Count} messages of the type {streak.Detail} were not handled, or were dropped here.",
        "Check that the actor has a handler for that type, that a region's extractor returns IDs, and that a supervised child runs.")
    {
        Subject = $"dropped {ActorFamily.Of(streak.Actor)} {streak.Detail}",
    };

    private static Problem Unsent(Streak streak) => new(
        ProblemChecks.DeadLetters,
        Actor: "",
        streak.First,
        $"{streak.Count} messages of the type {streak.Detail} could not be sent to {streak.Actor}, which is no member of the cluster.",
        "Check the address. If the node has left, make the sender watch the actor, and drop the reference when it gets Terminated.")
    {
        Subject = $"unsent {streak.Actor} {streak.Detail}",
    };
}

/// <summary>How many messages of a type one node has lost since its start.</summary>
internal sealed record LostCount(string Type, long Count);
