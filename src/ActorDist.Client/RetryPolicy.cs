using System.Diagnostics;

namespace ActorDist.Client;

/// <summary>
/// Decides after each failed attempt of one call whether to retry it, on which node, and when. It does no I/O and reads no clock.
/// Times are counted from the first attempt.
/// </summary>
internal sealed class RetryPolicy(Repetition repetition, TimeSpan patience, Random random)
{
    /// <summary>One 503 from a healthy node must not send the call to a silent one.</summary>
    private const int ChancesOfHealthyNode = 2;

    /// <summary>A retry needs at least this much of the patience.</summary>
    private static readonly TimeSpan ShortestAttempt = TimeSpan.FromMilliseconds(50);

    /// <summary>Nodes ask for this pause with every 503, because the header cannot express a shorter one.</summary>
    private static readonly TimeSpan RoutineRetryAfter = TimeSpan.FromSeconds(1);

    private readonly RetrySchedule _schedule = new(random);
    private readonly HashSet<Uri> _unusable = [];

    /// <summary>Whether any attempt so far may have changed something.</summary>
    public bool MayBeDone { get; private set; }

    public bool IsWrite => repetition != Repetition.Asks;

    /// <summary>Records a doubt that no failure shows, such as an earlier call with the same key that ended as unknown.</summary>
    public void AssumeMayBeDone() => MayBeDone = true;

    /// <summary>Chooses the node for a second attempt beside an outstanding one, or returns null if there must be none.</summary>
    public Uri? HedgeAmong(IEnumerable<Uri> nodes, TimeSpan now)
    {
        if (repetition == Repetition.Never || now + ShortestAttempt > patience)
            return null;

        return nodes.Except(_unusable).FirstOrDefault(node => _schedule.DueAt(node) <= now);
    }

    /// <summary>Records a failed attempt. The nodes that the client avoids are a last resort.</summary>
    /// <returns>The next attempt, or null if the call must give up.</returns>
    public Retry? After(Uri node, Failure failure, TimeSpan? retryAfter, TimeSpan now, IEnumerable<Uri> nodes, Predicate<Uri> isAvoided)
    {
        switch (failure)
        {
            case Failure.Transient:
                break;
            case Failure.Unknown:
                MayBeDone = IsWrite;
                break;
            case Failure.UnusableAddress:
                _unusable.Add(node);
                break;
            case Failure.Permanent:
                return null;
            default:
                throw new UnreachableException($"{failure} has no retry rule.");
        }

        var couldApplyTwice = MayBeDone && repetition == Repetition.Never;
        if (couldApplyTwice)
            return null;

        if (now + ShortestAttempt > patience)
            return null;

        _schedule.Failed(node, now, PauseToHonour(retryAfter, now));
        Uri[] usable = [.. nodes.Except(_unusable)];
        var healthy = Array.FindAll(usable, each => !isAvoided(each));
        var hasChancesLeft = Array.Exists(healthy, each => _schedule.FailuresOf(each) < ChancesOfHealthyNode);
        if (hasChancesLeft && NextAmong(healthy, now) is { } retry)
            return retry;

        return NextAmong(usable, now);
    }

    /// <summary>The routine pause must not use up a short patience. A longer one was chosen on purpose, and always holds.</summary>
    private TimeSpan? PauseToHonour(TimeSpan? retryAfter, TimeSpan now)
    {
        var isRoutine = retryAfter <= RoutineRetryAfter;
        var leavesTime = now + retryAfter + RetrySchedule.LongestPause <= patience;
        if (isRoutine && !leavesTime)
            return null;

        return retryAfter;
    }

    private Retry? NextAmong(Uri[] usable, TimeSpan now)
    {
        if (usable.Length == 0)
            return null;

        var next = _schedule.Next(usable);
        if (next.Due > patience)
            return null;

        var pause = next.Due > now ? next.Due - now : TimeSpan.Zero;
        return new Retry(next.Node, pause);
    }

    /// <summary>The next attempt goes to this node, after this pause.</summary>
    public sealed record Retry(Uri Node, TimeSpan Pause);
}
