using System.Text.Json;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Failover;

/// <summary>Everything that a run measured.</summary>
/// <param name="Machine">The machine.</param>
/// <param name="Options">The benchmark's options.</param>
/// <param name="Stages">Stage statistics per case.</param>
/// <param name="Kills">Each kill.</param>
internal sealed record FailoverReport(
    BenchMachine Machine, FailoverOptions Options, IReadOnlyList<FailoverStages> Stages, IReadOnlyList<FailoverKill> Kills)
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web);

    /// <summary>Whether every failover finished and no live member was downed.</summary>
    public bool IsClean => Kills.All(kill => kill is { Answered: not null, RemovedAll: not null, FalseDownings: 0 });

    /// <summary>Builds the report, with the failover times grouped by system and case.</summary>
    public static FailoverReport Of(BenchMachine machine, FailoverOptions options, IReadOnlyList<FailoverKill> kills) =>
        new(machine, options, [.. kills.GroupBy(kill => (kill.System, kill.Case)).Select(FailoverStages.Of)], kills);

    /// <summary>One line of JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Format);

    /// <summary>Prints a table on standard output.</summary>
    internal void Print()
    {
        Console.WriteLine($"{Machine}; {Options.Rate} requests/s, {Options.Busy} busy loops; seconds from SIGKILL, p50 / p95 / max");
        var table = new MarkdownTable("", "kills", "evidence", "downed", "removed at one", "removed at all", "every shard answered", "falsely downed");
        foreach (var row in Stages)
        {
            table.Add(
                $"{row.System} {row.Case}",
                Cells.Count(row.Kills),
                $"{row.Evidence}",
                $"{row.Downed}",
                $"{row.RemovedFirst}",
                $"{row.RemovedAll}",
                $"{row.Answered}",
                Cells.Count(row.FalseDownings));
        }

        table.Print();
    }
}

/// <summary>Stage statistics over all kills of one case.</summary>
/// <param name="System">The failover configuration.</param>
/// <param name="Case">The scenario.</param>
/// <param name="Kills">The number of kills.</param>
/// <param name="Evidence">Until crash evidence was reported.</param>
/// <param name="Downed">Until a survivor saw the node Down.</param>
/// <param name="RemovedFirst">Until a survivor had removed it.</param>
/// <param name="RemovedAll">Until all survivors had removed it.</param>
/// <param name="Answered">Until every shard answered.</param>
/// <param name="FalseDownings">Living members that were downed, in all kills together.</param>
internal sealed record FailoverStages(
    string System,
    string Case,
    int Kills,
    Spread? Evidence,
    Spread? Downed,
    Spread? RemovedFirst,
    Spread? RemovedAll,
    Spread? Answered,
    int FalseDownings)
{
    /// <summary>Aggregates the failover times of one case.</summary>
    public static FailoverStages Of(IEnumerable<FailoverKill> ofOneCase)
    {
        FailoverKill[] kills = [.. ofOneCase];
        return new FailoverStages(
            kills[0].System,
            kills[0].Case,
            kills.Length,
            Spread.Of(kills.Select(kill => kill.Evidence)),
            Spread.Of(kills.Select(kill => kill.Downed)),
            Spread.Of(kills.Select(kill => kill.RemovedFirst)),
            Spread.Of(kills.Select(kill => kill.RemovedAll)),
            Spread.Of(kills.Select(kill => kill.Answered)),
            kills.Sum(kill => kill.FalseDownings));
    }
}

/// <summary>A distribution of times, in seconds.</summary>
/// <param name="P50">The median.</param>
/// <param name="P95">The 95th percentile.</param>
/// <param name="Max">The longest.</param>
/// <param name="Missing">Kills without a measurement, which are excluded.</param>
internal sealed record Spread(double P50, double P95, double Max, int Missing)
{
    /// <summary>Computes nearest-rank percentiles, or null without samples.</summary>
    public static Spread? Of(IEnumerable<double?> times)
    {
        double?[] all = [.. times];
        double[] seen = [.. all.OfType<double>().Order()];
        return seen.Length == 0 ? null : new Spread(Rank(0.5), Rank(0.95), seen[^1], all.Length - seen.Length);

        double Rank(double share) => seen[Math.Max(0, (int)Math.Ceiling(share * seen.Length) - 1)];
    }

    /// <inheritdoc />
    public override string ToString() => $"{P50:0.00} / {P95:0.00} / {Max:0.00}{(Missing > 0 ? $" ({Missing} not seen)" : "")}";
}
