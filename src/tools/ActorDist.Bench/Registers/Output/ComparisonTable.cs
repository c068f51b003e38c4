namespace ActorDist.Bench.Registers.Output;

/// <summary>Prints the comparison.</summary>
internal static class ComparisonTable
{
    public static void Print(IReadOnlyList<ComparisonRow> rows, BenchOptions options)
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
            "ratio",
            $"{SystemNames.EtcdIdempotent} ops/s",
            "ratio",
            "register ops");
        foreach (var row in rows)
        {
            table.Add(
            [
                row.Workload.Name,
                row.Workload.Clients.ToString(),
                .. MeasurementText.Figures(row.Ours),
                .. MeasurementText.Figures(row.Other ?? row.Etcd),
                Cells.Ratio(row.Ratio),
                MeasurementText.Rate(row.EtcdIdempotent),
                Cells.Ratio(row.RatioToIdempotent),
                Cells.Hundredths(row.Ours?.RegisterOperationsPerRequest),
            ]);
        }

        table.Print();
        Console.WriteLine(MeasurementText.Conditions(options));
        foreach (var row in rows.Where(row => row.RatioToUnkeyed is not null))
            Console.WriteLine($"{row.Workload.Title}: {Cells.Ratio(row.RatioToUnkeyed)} of the throughput without idempotency keys");
        foreach (var row in rows.Where(row => row.IsSlower))
            Console.WriteLine($"slower: {row.Workload.Title}, {Cells.Ratio(row.Ratio)} of the other version's throughput");
        foreach (var row in rows)
        {
            MeasurementText.WriteWarnings(Console.Out, SystemNames.Ours, row.Workload, row.Ours);
            MeasurementText.WriteWarnings(Console.Out, beside, row.Workload, row.Other ?? row.Etcd);
            MeasurementText.WriteWarnings(Console.Out, SystemNames.EtcdIdempotent, row.Workload, row.EtcdIdempotent);
        }
    }
}
