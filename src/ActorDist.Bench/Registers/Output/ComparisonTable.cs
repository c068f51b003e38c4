using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Registers.Output;

/// <summary>Prints the comparison.</summary>
internal static class ComparisonTable
{
    /// <summary>Marks a result in which some operations did not succeed.</summary>
    private const string NotClean = " (!)";

    public static void Print(IReadOnlyList<ComparisonRow> rows)
    {
        var beside = rows.Any(row => row.Other is not null) ? SystemNames.Other : SystemNames.Etcd;
        var table = new MarkdownTable(
            "workload",
            "clients",
            "ActorDist ops/s",
            "p50 ms",
            "p99 ms",
            "CPU us/op",
            "driver's",
            $"{beside} ops/s",
            "p50 ms",
            "p99 ms",
            "CPU us/op",
            "driver's",
            "ratio");
        foreach (var row in rows)
        {
            table.Add([row.Workload.Name, row.Workload.Clients.ToString(), .. Of(row.Ours), .. Of(row.Other ?? row.Etcd), Cells.Ratio(row.Ratio)]);
        }

        table.Print();
        foreach (var row in rows.Where(row => row.IsSlower))
            Console.WriteLine($"slower: {row.Workload.Title}, {Cells.Ratio(row.Ratio)} of the other version's throughput");
        foreach (var row in rows)
        {
            PrintErrors(SystemNames.Ours, row.Workload, row.Ours);
            PrintErrors(beside, row.Workload, row.Other ?? row.Etcd);
        }
    }

    private static string[] Of(Measurement? measured) =>
    [
        Cells.Count(measured?.OpsPerSecond) + (measured is { IsClean: false } ? NotClean : ""),
        Cells.Milliseconds(measured?.P50Ms),
        Cells.Milliseconds(measured?.P99Ms),
        Cells.Count(measured?.ServerCpuMicrosPerOp),
        Cells.Count(measured?.DriverCpuMicrosPerOp),
    ];

    private static void PrintErrors(string system, BenchWorkload workload, Measurement? measured)
    {
        if (measured is { IsClean: false })
        {
            Console.WriteLine($"(!) {system}, {workload.Title}: {measured.Failed} failed, {measured.Unknown} unknown. "
                + $"First error: {measured.FirstError}");
        }
    }
}
