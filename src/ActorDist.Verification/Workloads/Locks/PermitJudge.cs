using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.Locks;

/// <summary>
/// Checks the permit limit of a semaphore, or of a read-write lock in which a reader takes one permit and a writer takes all.
/// </summary>
/// <param name="limit">How many permits there are.</param>
internal sealed class PermitJudge(int limit)
{
    /// <summary>Checks that the held permits never exceed the limit.</summary>
    /// <param name="holds">The holds, in any order.</param>
    public Judgement Judge(IReadOnlyList<PermitHold> holds)
    {
        const string Property = "permits";
        ArgumentNullException.ThrowIfNull(holds);
        var size = new HistorySize(holds.Count, 0);
        var most = 0;
        var held = new List<PermitHold>();
        foreach (var hold in holds.OrderBy(hold => hold.From))
        {
            // A permit may be granted at the same instant at which it is released.
            held.RemoveAll(earlier => earlier.Until <= hold.From);
            held.Add(hold);
            var sum = held.Sum(each => each.Permits);
            most = Math.Max(most, sum);
            if (sum > limit)
            {
                return Judgement.Violated(
                    Property,
                    "too-many-permits",
                    $"Process {hold.Process} got an impossible reply: {hold.Permits} of {limit} permits were granted to it at {hold.From}, while others "
                    + $"had {sum - hold.Permits}.",
                    [.. held.Select(each => new WitnessOperation(each.Process, each.From, each.Until, $"held {each.Permits} of {limit} permits"))],
                    size);
            }
        }

        return most < limit || holds.Select(hold => hold.Process).Distinct().Count() < 2
            ? Judgement.Undecided(
                Property,
                UnknownReason.NothingTested,
                $"Undecided: the limit of {limit} permits was never reached, or only one client held permits.",
                size)
            : Judgement.Held(Property, $"At most {limit} permits were held at a time, in {holds.Count} holds.", size);
    }
}

/// <summary>An interval during which a client could assume that it held permits.</summary>
/// <param name="Process">The client.</param>
/// <param name="Permits">The count.</param>
/// <param name="From">When the reply to its acquisition arrived, in nanoseconds.</param>
/// <param name="Until">When it asked for the release, or by its own clock the lease ended.</param>
internal sealed record PermitHold(int Process, int Permits, long From, long Until);
