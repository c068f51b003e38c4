using ActorDist.Bench.Curves;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;

namespace ActorDist.Bench.Starts;

/// <summary>One start of a fresh durable cluster.</summary>
/// <param name="ReadyCpuMs">The mean CPU time per node until all had acknowledged a write.</param>
/// <param name="Young">Puts on the cold nodes.</param>
/// <param name="Warm">Puts after the warm-up.</param>
internal sealed record StartRun(double ReadyCpuMs, Measurement Young, Measurement Warm)
{
    public static async Task<StartRun> MeasureAsync(LoadOptions load, IProgress<string> progress, CancellationToken cancellation)
    {
        await using var system = new NodeSystem("production", []);
        await system.StartAsync(progress, cancellation);
        var ready = MemberCpu.Of(system.Members) / system.Nodes;
        using var clients = new ItemClients(system.Members);
        var registers = new Population(load.Keys, ItemOperations.PutRegister(BenchKeys.ValueBytes));
        progress.Report("measuring cold nodes");
        var young = await clients.MeasureAsync(registers, TimeSpan.Zero, load.Window, cancellation);
        progress.Report("warming up, then measuring warm nodes");
        return new StartRun(ready.TotalMilliseconds, young, await clients.MeasureAsync(registers, load.WarmUp, load.Window, cancellation));
    }

    public static StartRun MedianOf(IReadOnlyList<StartRun> runs) => new(
        Measurement.Median(runs.Select(run => run.ReadyCpuMs)),
        Measurement.MedianOf([.. runs.Select(run => run.Young)]),
        Measurement.MedianOf([.. runs.Select(run => run.Warm)]));
}
