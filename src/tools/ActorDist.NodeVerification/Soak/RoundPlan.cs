using ActorDist.Harness.Nemeses;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The plan of a soak round, generated from its seed.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="NobodyLeaves">Disables downing, so that both sides of a partition keep running.</param>
/// <param name="Workloads">The workloads that run concurrently.</param>
/// <param name="Faults">The faults, one after the other.</param>
internal sealed record RoundPlan(int Seed, bool NobodyLeaves, IReadOnlyList<string> Workloads, IReadOnlyList<PlannedFault> Faults)
{
    private const int LeastWorkloads = 3;
    private const int MostWorkloads = 5;

    /// <summary>One fault in this many is paired with a second, compatible one.</summary>
    private const int Overlaps = 3;

    private static readonly TimeSpan ShortestFault = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan LongestFault = TimeSpan.FromSeconds(11);
    private static readonly TimeSpan LongestGap = TimeSpan.FromSeconds(5);

    /// <summary>Draws a plan.</summary>
    /// <param name="seed">The round's seed.</param>
    /// <param name="workloads">The workloads to draw from.</param>
    /// <param name="nemeses">The nemeses to draw from.</param>
    /// <param name="nodes">How many nodes there are.</param>
    /// <param name="time">For how long faults are made.</param>
    public static RoundPlan Of(int seed, IReadOnlyList<string> workloads, IReadOnlyList<Nemesis> nemeses, int nodes, TimeSpan time)
    {
        // Without downing, a machine that is gone stays a member and blocks all joins, so machine changes require downing.
        var nobodyLeaves = nemeses.All(nemesis => nemesis.Away == Away.NoSide)
            || (SoakSeeds.NobodyLeaves(seed) && !nemeses.All(nemesis => nemesis.ChangesMachines));
        var possible = nemeses.Where(nemesis => nobodyLeaves ? !nemesis.ChangesMachines : nemesis.Away != Away.NoSide).ToList();
        var random = new Random(seed);
        var drawn = workloads.ToArray();
        random.Shuffle(drawn);
        List<PlannedFault> faults = [];
        for (var left = time; left >= ShortestFault && possible.Count > 0;)
        {
            var after = TimeSpan.FromSeconds(Math.Min(random.NextDouble() * LongestGap.TotalSeconds, (left - ShortestFault).TotalSeconds));
            var most = Math.Min(LongestFault.TotalSeconds, (left - after).TotalSeconds);
            var lasts = TimeSpan.FromSeconds(
                ShortestFault.TotalSeconds + (random.NextDouble() * Math.Max(0, most - ShortestFault.TotalSeconds)));
            var together = Together(possible, nodes, nobodyLeaves, random);
            faults.Add(new PlannedFault([.. together.Select(nemesis => nemesis.Name)], after, lasts, random.Next()));
            // After a disk loss that overlapped another fault, re-replication may be slow. Plan no further disk loss.
            if (together.Count > 1 && together.Any(nemesis => nemesis.LosesDisk))
                possible.RemoveAll(nemesis => nemesis.LosesDisk);
            left -= after + lasts;
        }

        return new RoundPlan(
            seed, nobodyLeaves, [.. drawn.Take(random.Next(LeastWorkloads, MostWorkloads + 1)).Order(StringComparer.Ordinal)], faults);
    }

    /// <summary>Picks one or two faults. A link fault goes last, because a restarting node needs working links.</summary>
    private static IReadOnlyList<Nemesis> Together(IReadOnlyList<Nemesis> possible, int nodes, bool nobodyLeaves, Random random)
    {
        var first = possible[random.Next(possible.Count)];
        var others = possible.Where(other => other != first && other.MayOverlap(first, nodes) && !KeepsOut(other, first)).ToList();
        return random.Next(Overlaps) == 0 && others.Count > 0
            ? [.. ((Nemesis[])[first, others[random.Next(others.Count)]]).OrderBy(nemesis => nemesis.IsOfLinks)]
            : [first];

        // Whether one fault would keep the other's node from rejoining. Without downing, an unavailable node blocks all joins.
        bool KeepsOut(Nemesis one, Nemesis other) => nobodyLeaves && one.Away != Away.Nobody && other.Away != Away.Nobody;
    }
}
