using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>All workloads on each system in turn, as many rounds as asked.</summary>
/// <param name="options">The benchmark's options.</param>
/// <param name="systems">Starts the systems.</param>
internal sealed class ComparisonRun(BenchOptions options, SystemSource systems)
{
    public async Task<IReadOnlyList<ComparisonRow>> RunAsync(CancellationToken cancellation)
    {
        var measured = await systems.InTurns().MeasureAsync(
            options.Workloads, (system, progress) => new SystemRun(system, options.Load, progress), cancellation);
        return [.. options.Workloads.SelectMany(workload => RowsOf(workload, measured))];
    }

    /// <summary>The workload's row, and a second one if it also ran without idempotency keys. Both have etcd's plain put.</summary>
    internal static IReadOnlyList<ComparisonRow> RowsOf(
        BenchWorkload workload, ILookup<(string System, BenchWorkload Workload), Measurement> measured)
    {
        var row = RowOf(workload) with { EtcdIdempotent = Measurement.MedianOrNull(Rounds(SystemNames.Etcd, workload.Keyed())) };
        var unkeyed = RowOf(workload.Unkeyed());
        if (unkeyed.Ours is null)
            return [row];

        return [row with { RatioToUnkeyed = row.Ours?.RatioTo(unkeyed.Ours) }, unkeyed];

        ComparisonRow RowOf(BenchWorkload variant) => ComparisonRow.Of(
            variant, Rounds(SystemNames.Ours, variant), Rounds(SystemNames.Etcd, workload), Rounds(SystemNames.Other, variant));

        Measurement[] Rounds(string system, BenchWorkload variant) => [.. measured[(system, variant)]];
    }
}
