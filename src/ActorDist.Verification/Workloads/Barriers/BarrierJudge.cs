using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.Barriers;

/// <summary>Checks that a barrier releases no client before all have arrived.</summary>
/// <param name="parties">How many clients a barrier waits for.</param>
internal sealed class BarrierJudge(int parties)
{
    private const string Property = "barrier";

    /// <summary>Checks the passes. A client that was never released counts as unknown, because it may have been partitioned.</summary>
    public Judgement Judge(IReadOnlyList<BarrierPass> passes)
    {
        ArgumentNullException.ThrowIfNull(passes);
        var size = new HistorySize(passes.Count, passes.Count(pass => pass.Released is null));
        var released = 0;
        foreach (var barrier in passes.GroupBy(pass => pass.Barrier, StringComparer.Ordinal))
        {
            foreach (var pass in barrier.Where(pass => pass.Released is not null).OrderBy(pass => pass.Released))
            {
                released++;
                var come = barrier.Where(other => other.Called <= pass.Released).Select(other => other.Process).Distinct().Count();
                if (come >= parties)
                    continue;
                return Judgement.Violated(
                    Property,
                    "early-release",
                    $"Process {pass.Process} got an impossible reply: barrier {pass.Barrier} released it at {pass.Released}, but only "
                    + $"{come} of {parties} parties had arrived.",
                    [.. barrier.Where(other => other.Called <= pass.Released).OrderBy(other => other.Called).Select(other => new WitnessOperation(
                        other.Process, other.Called, other.Released, $"arrived at {other.Barrier}"))],
                    size);
            }
        }

        return released == 0
            ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no client was released.", size)
            : Judgement.Held(Property, $"None of {released} clients was released before {parties} had arrived.", size);
    }
}

/// <summary>One client's pass through a barrier.</summary>
/// <param name="Barrier">The barrier's name, unique per generation.</param>
/// <param name="Process">The client.</param>
/// <param name="Called">When it arrived, in nanoseconds.</param>
/// <param name="Released">When it was released, or null if it never was.</param>
internal sealed record BarrierPass(string Barrier, int Process, long Called, long? Released);
