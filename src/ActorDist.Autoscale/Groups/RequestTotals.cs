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
        if (Gap is { } gap && gap.Covers(applied.Sequence))
            return this with { Gap = gap with { DirtyVersion = dirtyVersion } };
        return Plus(1, applied.Change);
    }

    /// <summary>Adds the requests of the gap, unless the gap has grown or was filled since they were summed.</summary>
    public static GroupDecision Fill(GroupState group, GroupCommand.FillTotals fill)
    {
        if (group.Totals.Gap != fill.Gap)
            return GroupDecision.Refused(GroupOutcome.Superseded, group);

        var totals = group.Totals.Plus(fill.Requests, fill.Capacity) with { Gap = null };
        return GroupDecision.Done(group with { Totals = totals });
    }
}

/// <summary>
/// The requests that are missing from a group's totals, and must be summed from their records. A request's sequence says on which side it
/// belongs, so the records can be summed while the group keeps counting.
/// </summary>
/// <param name="Sequence">The gap has the claims up to this sequence, and all keyed requests.</param>
/// <param name="DirtyVersion">The group's dirty version when the gap last grew.</param>
internal sealed record TotalsGap(long Sequence, long DirtyVersion)
{
    /// <param name="sequence">The sequence of a request's claim, or null if it has none.</param>
    public bool Covers(long? sequence) => sequence is null || sequence <= Sequence;
}
