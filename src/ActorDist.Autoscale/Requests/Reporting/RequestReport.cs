using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>The details of a submitted request, read from its registers. Values that cannot be determined are null.</summary>
/// <param name="Answer">The group's answer.</param>
/// <param name="Before">The desired size before the group's decision.</param>
/// <param name="After">The desired size after it.</param>
internal sealed record RequestReport(GroupAnswer? Answer = null, int? Before = null, int? After = null)
{
    /// <summary>Whether the group had decided before this submission began.</summary>
    public bool? IsRepeat { get; init; }

    /// <summary>
    /// Only the resulting size is stored with a request. The size before follows from the change, unless a limit reduced the change.
    /// The group's history notes that, but it is bounded.
    /// </summary>
    /// <param name="group">The group now.</param>
    /// <param name="reply">Its decision, which must have the original size.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="claimedMs">The time of the request's claim, or null if it is keyed.</param>
    /// <param name="isFresh">Whether the group decided just now, under its current limits.</param>
    public static int? SizeBefore(GroupState? group, GroupReply reply, int change, long? claimedMs, bool isFresh)
    {
        if (reply.Outcome != GroupOutcome.Done)
            return reply.Desired;
        if (group is null)
            return null;
        var history = group.History.Activities.ToList();
        var logged = history.FindLast(entry => entry.Kind == ActivityKind.ScaleAsked && entry.To == reply.Desired
            && (entry.Subject == reply.RequestId || entry.RequestId == reply.RequestId));
        if (logged?.From is { } loggedSize)
            return loggedSize;

        var isComplete = history.Count < GroupLimits.MaxActivities || history[0].AtMs < claimedMs - DesiredCapacity.MaxSkewMs;
        var limit = change > 0 ? group.Configuration.MaxEntities : group.Configuration.MinEntities;
        var stoppedShortOfLimit = isFresh && reply.Desired != limit;
        if (isComplete || stoppedShortOfLimit)
            return reply.Desired - change;
        return null;
    }
}
