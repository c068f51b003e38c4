using System.Globalization;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.NodeVerification.Soak;

/// <summary>Saves the latest round with a table of all rounds. Earlier rounds are kept only if their verdict was unknown.</summary>
internal static class SoakReport
{
    private const int MostRows = 500;

    /// <summary>The subfolder with the latest round.</summary>
    public static string PlaceIn(string folder) => Path.Combine(folder, "round");

    /// <summary>Writes the report of the last of <paramref name="rounds"/>, replacing the previous one.</summary>
    /// <returns>The path of the HTML report.</returns>
    public static string Write(
        string folder, RunRecorder run, RoundResult result, IReadOnlyList<SoakRow> rounds, DateTimeOffset began, SoakCluster cluster, string again)
    {
        var place = PlaceIn(folder);
        if (rounds is [.., { Verdict: Verdict.Unknown } before, _])
        {
            var archived = $"{place}-{N(before.Round)}";
            OutputFolder.Delete(archived);
            Directory.Move(place, archived);
        }

        OutputFolder.Delete(place);
        OutputFolder.Claim(place);
        var kept = new RunFolder(place);
        var row = rounds[^1];
        kept.Write(
            new RunRecord(
                "soak",
                SoakRun.Claim,
                cluster.World,
                row.Seed,
                again,
                began,
                [.. cluster.Home.Nodes.Select(node => node.Name)],
                cluster.Settings,
                row.Verdict,
                row.Reason,
                Counts(row, result),
                run.Events,
                run.Phases,
                run.Faults,
                Availability: [])
            {
                Tables = [Table(rounds)],
            },
            [.. result.Workloads.Select(workload => workload.History!)]);
        return kept.Report;
    }

    private static Dictionary<string, long> Counts(SoakRow row, RoundResult result)
    {
        var counts = new Dictionary<string, long>(StringComparer.Ordinal)
        {
            ["rounds until now"] = row.Round,
            ["operations answered"] = row.Ok,
            ["operations certainly not done"] = row.Failed,
            ["operations of unknown outcome"] = row.Unknown,
            ["faults made and proven"] = row.Faults,
            ["faults not made"] = row.NotMade,
        };
        if (row.ProgressMs is { } ms)
            counts["milliseconds from the heal until every workload was answered"] = ms;
        foreach (var workload in result.Workloads)
            counts[$"operations of {workload.Name}"] = workload.Operations.Count;
        return counts;
    }

    private static RunTable Table(IReadOnlyList<SoakRow> rounds) => new(
        rounds.Count <= MostRows ? "Rounds" : $"The last {MostRows} of {rounds.Count} rounds",
        ["round", "seed", "workloads", "faults", "not made", "ok", "failed", "unknown", "progress after the heal, ms", "verdict"],
        [
            .. rounds.TakeLast(MostRows).Select(row => (IReadOnlyList<string>)
            [
                N(row.Round), N(row.Seed), string.Join(", ", row.Workloads), N(row.Faults), N(row.NotMade), N(row.Ok), N(row.Failed),
                N(row.Unknown), row.ProgressMs is { } ms ? N(ms) : "not seen",
                row.Reason is null ? Word(row) : $"{Word(row)}: {row.Reason}",
            ]),
        ]);

    private static string Word(SoakRow row) => row.Verdict.ToString().ToLowerInvariant();

    private static string N(long number) => number.ToString(CultureInfo.InvariantCulture);
}
