namespace ActorDist.Autoscale.Groups;

/// <summary>The scaling requests and <c>/scale</c> calls that a group has applied, counted in the write that applies them.</summary>
/// <param name="Requests">How many were applied.</param>
/// <param name="Capacity">The sum of the changes that they asked for, in servers.</param>
internal readonly record struct RequestTotals(long Requests, long Capacity)
{
    /// <summary>The requests that are not included, or null if the totals are complete.</summary>
    public TotalsGap? Gap { get; init; }

    public RequestTotals Plus(long requests, long capacity) => this with { Requests = Requests + requests, Capacity = Capacity + capacity };

    /// <summary>The totals after a command that raises the group's dirty version to the given one.</summary>
    public RequestTotals After(GroupCommand.Scale applied, long dirtyVersion)
    {
        if (Gap is not { } gap || !gap.Covers(applied.Sequence))
            return Plus(1, applied.Change);
        if (applied.Sequence is null)
            return this with { Gap = gap with { Calls = gap.Calls + 1, CallCapacity = gap.CallCapacity + applied.Change } };
        return this with { Gap = gap with { DirtyVersion = dirtyVersion } };
    }

    /// <summary>Adds the requests of the gap, unless the gap has grown or was filled since they were summed.</summary>
    public static GroupDecision Fill(GroupState group, GroupCommand.FillTotals fill)
    {
        if (group.Totals.Gap is not { } gap || gap.Sequence != fill.Gap.Sequence || gap.DirtyVersion != fill.Gap.DirtyVersion)
            return GroupDecision.Refused(GroupOutcome.Superseded, group);

        // A later call may be a keyed request, and the sum may or may not have it.
        if (fill.Sum.HasKeyed && gap.Calls != fill.Gap.Calls)
            return GroupDecision.Refused(GroupOutcome.Superseded, group);
        return GroupDecision.Done(group with { Totals = group.Totals.Completed(fill.Sum) });
    }

    /// <summary>Closes the gap. Its calls count only if none of them can be in the sum too.</summary>
    public RequestTotals Completed(GapSum sum)
    {
        if (Gap is not { } gap)
            return this;

        var totals = Plus(sum.Requests, sum.Capacity) with { Gap = null };
        return sum.HasKeyed ? totals : totals.Plus(gap.Calls, gap.CallCapacity);
    }
}

/// <summary>
/// The requests that are missing from a group's totals, and must be summed from their records. A request's sequence says on which side it
/// belongs, so the records can be summed while the group keeps counting.
/// </summary>
/// <param name="Sequence">The gap has the claims up to this sequence, and all keyed requests.</param>
/// <param name="DirtyVersion">The group's dirty version when the gap began, or last got a claim.</param>
internal sealed record TotalsGap(long Sequence, long DirtyVersion)
{
    /// <summary>The <c>/scale</c> calls and keyed requests since the gap began. A group cannot tell the two apart.</summary>
    public long Calls { get; init; }

    public long CallCapacity { get; init; }

    /// <param name="sequence">The sequence of a request's claim, or null if it has none.</param>
    public bool Covers(long? sequence) => sequence is null || sequence <= Sequence;
}

/// <summary>The applied requests that the records show in a <see cref="TotalsGap"/>.</summary>
/// <param name="Requests">Their number.</param>
/// <param name="Capacity">The sum of their changes.</param>
/// <param name="HasKeyed">Whether any of them is a keyed request.</param>
internal readonly record struct GapSum(long Requests, long Capacity, bool HasKeyed);
