namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// Spaces out the rounds of a group whose goal keeps changing, so that their cost does not grow with the request rate. Each round reads the
/// latest goal, so nothing is lost. A group that changes occasionally, or has stopped changing, is not delayed.
/// </summary>
internal sealed class RoundPacer(ConvergenceSettings settings, RoundBudget budget)
{
    private const int UnpacedChanges = 3;
    private const int PollsBetweenRounds = 2;
    private const int PollsUntilQuiet = 20;
    private const int NodeRoundsPerPoll = 5;
    private long _version;
    private int _changes;
    private TimeSpan _lastRound;

    /// <summary>How long the next round must wait.</summary>
    /// <param name="version">The version of the goal that the previous round read.</param>
    /// <param name="now">Monotonic time.</param>
    public TimeSpan Delay(long version, TimeSpan now)
    {
        if (version == _version)
            return TimeSpan.Zero;
        var poll = settings.Converger.Poll;
        _version = version;
        _changes = now - _lastRound < poll * PollsUntilQuiet ? Math.Min(_changes, UnpacedChanges) + 1 : 1;
        if (_changes <= UnpacedChanges)
        {
            _lastRound = now;
            return TimeSpan.Zero;
        }

        var slot = budget.Reserve(now, poll / NodeRoundsPerPoll, settings.HealInterval);
        var earliest = _lastRound + poll * PollsBetweenRounds;
        _lastRound = slot > earliest ? slot : earliest;
        return _lastRound - now;
    }
}

/// <summary>The time slots that all busy groups of one node share.</summary>
internal sealed class RoundBudget
{
    private readonly Lock _gate = new();
    private TimeSpan _next;

    public TimeSpan Reserve(TimeSpan now, TimeSpan length, TimeSpan longestWait)
    {
        lock (_gate)
        {
            var slot = TimeSpan.FromTicks(Math.Clamp(_next.Ticks, now.Ticks, (now + longestWait).Ticks));
            _next = slot + length;
            return slot;
        }
    }
}
