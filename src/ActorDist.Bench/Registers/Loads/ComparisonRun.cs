using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>All workloads on each system in turn, as many rounds as asked.</summary>
/// <param name="options">The benchmark's options.</param>
/// <param name="systems">Starts the systems.</param>
/// <param name="timeline">Receives progress.</param>
internal sealed class ComparisonRun(BenchOptions options, SystemSource systems, BenchTimeline timeline)
{
    public async Task<IReadOnlyList<ComparisonRow>> RunAsync(CancellationToken cancellation)
    {
        var measured = await new AlternatingWindows(systems, options.Load, options.Rounds, timeline).MeasureAsync(
            options.Workloads, (system, progress) => new SystemRun(system, options.Load, progress), cancellation);
        return
        [
            .. options.Workloads.Select(workload => ComparisonRow.Of(
                workload, [.. measured[(SystemNames.Ours, workload)]], [.. measured[(SystemNames.Etcd, workload)]], [.. measured[(SystemNames.Other, workload)]])),
        ];
    }
}
