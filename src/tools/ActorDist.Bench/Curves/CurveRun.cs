using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Curves;

/// <summary>Measures a curve on a fresh durable cluster, adding data between points. Each node count gets its own cluster.</summary>
/// <param name="load">The durations and the item limit.</param>
/// <param name="rounds">Windows at each point.</param>
/// <param name="timeline">Receives progress.</param>
internal sealed class CurveRun(LoadOptions load, int rounds, BenchTimeline timeline)
{
    public async Task<IReadOnlyList<CurvePoint>> RunAsync(Curve curve, CancellationToken cancellation)
    {
        List<CurvePoint> points = [];
        foreach (var sizes in curve.Sizes.Where(size => curve.At(size).Items <= load.Keys).GroupBy(size => curve.At(size).Nodes))
            points.AddRange(await timeline.ShowAsync(curve.Name, progress => GrowAsync(curve, sizes, progress, cancellation)));
        return points;
    }

    private async Task<IReadOnlyList<CurvePoint>> GrowAsync(Curve curve, IGrouping<int, int> sizes, IProgress<string> progress, CancellationToken cancellation)
    {
        await using var system = new NodeSystem("production", ["actordist.quorum.value-limit=1MiB"]) { Nodes = sizes.Key };
        await system.StartAsync(progress, cancellation);
        using var clients = new ItemClients(system.Members);
        List<CurvePoint> points = [];
        var made = 0;
        foreach (var size in sizes)
        {
            var (population, before) = (curve.At(size), MemberCpu.Of(system.Members));
            var more = population.Items - made;
            progress.Report($"making {more:N0} more");
            await clients.MakeAsync(population, made, cancellation);
            double? making = made > 0 && more > 0 ? (MemberCpu.Of(system.Members) - before).TotalMicroseconds / more : null;
            progress.Report($"measuring at {size:N0}");
            // Scale the warm-up with the node count, because all nodes JIT-compile on the same cores.
            var warmUp = made == 0 ? load.WarmUp * system.Nodes / NodeSystem.Size : TimeSpan.Zero;
            List<Measurement> windows = [];
            while (windows.Count < rounds)
                windows.Add(await clients.MeasureAsync(population, windows.Count == 0 ? warmUp : TimeSpan.Zero, load.Window, cancellation));
            var use = Measurement.MedianOf(windows);
            points.Add(new CurvePoint(curve.Name, curve.Operation, size, use, making, system.Members.Max(member => MemberMemory.Of(member).AnonymousBytes)));
            timeline.Say($"{size:N0} {curve.Name}: {Cells.Count(use.OpsPerSecond)} /s, {Cells.Count(use.ServerCpuMicrosPerOp)} us each"
                + (use.IsClean ? "" : $"  NOT CLEAN: {use.FirstError}"));
            made = population.Items;
        }

        return points;
    }
}
