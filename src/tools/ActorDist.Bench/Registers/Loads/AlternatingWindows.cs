using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>
/// Alternates short measurement windows between systems. A shared machine's speed can double within a minute, so only adjacent windows are
/// comparable. All systems stay up and are paused between their turns.
/// </summary>
/// <param name="names">The systems.</param>
/// <param name="create">Creates a system from its name and extra ActorDist settings.</param>
/// <param name="load">How long workloads run.</param>
/// <param name="rounds">The number of windows per system and workload.</param>
/// <param name="timeline">Receives progress.</param>
internal sealed class AlternatingWindows<TSystem>(
    IReadOnlyList<string> names, Func<string, string[], TSystem> create, LoadOptions load, int rounds, BenchTimeline timeline)
    where TSystem : IMeasuredSystem
{
    /// <summary>The warm-up after a switch, in which clients ramp up and overdue timers fire.</summary>
    private static readonly TimeSpan Change = TimeSpan.FromMilliseconds(250);

    /// <summary>Starts the systems, measures them, and always stops them afterwards.</summary>
    /// <param name="workloads">In the order in which they run.</param>
    /// <param name="connect">Makes the clients of a system.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public Task<ILookup<(string System, TWorkload Workload), Measurement>> MeasureAsync<TWorkload>(
        IReadOnlyList<TWorkload> workloads,
        Func<TSystem, IProgress<string>, IWorkloadRun<TWorkload>> connect,
        CancellationToken cancellation)
        where TWorkload : IWorkload
    {
        return timeline.ShowAsync(string.Join(" and ", names), progress => StartNextAsync([], progress));

        async Task<ILookup<(string, TWorkload), Measurement>> StartNextAsync(Entrant<TWorkload>[] started, IProgress<string> progress)
        {
            if (started.Length == names.Count)
                return await TakeAsync(workloads, started, cancellation);
            var name = names[started.Length];
            timeline.Say($"starting {name}, and warming it up");
            await using var system = create(name, [NodeSystem.BearsPauses]);
            await system.StartAsync(progress, cancellation);
            var run = connect(system, progress);
            using var connections = run as IDisposable;
            await run.PrepareAsync(cancellation);
            await system.PauseAsync(cancellation);
            return await StartNextAsync([.. started, new(name, system, run)], progress);
        }
    }

    private async Task<ILookup<(string, TWorkload), Measurement>> TakeAsync<TWorkload>(
        IReadOnlyList<TWorkload> workloads, Entrant<TWorkload>[] entrants, CancellationToken cancellation)
        where TWorkload : IWorkload
    {
        List<(string Name, TWorkload Workload, Measurement Measured)> windows = [];
        foreach (var workload in workloads)
        {
            for (var round = 1; round <= rounds; round++)
            {
                foreach (var ((name, system, run), variant) in TurnsOf(round, workload, entrants))
                {
                    await system.ResumeAsync(cancellation);
                    var measured = await run.MeasureAsync(variant, round == 1 ? load.WorkloadWarmUp : Change, cancellation);
                    await system.PauseAsync(cancellation);
                    timeline.Say($"round {round} of {rounds}, {name,-10} {variant.Title,-36} {Cells.Count(measured.OpsPerSecond),8} /s  "
                        + $"p50 {Cells.Milliseconds(measured.P50Ms),6} ms  p99 {Cells.Milliseconds(measured.P99Ms),6} ms"
                        + (measured.IsClean ? "" : $"  NOT CLEAN: {measured.Failed} failed, {measured.Unknown} unknown: {measured.FirstError}"));
                    windows.Add((name, variant, measured));
                }
            }
        }

        return windows.ToLookup(window => (window.Name, window.Workload), window => window.Measured);
    }

    /// <summary>A system's first window follows its long pause, so even rounds run its variants in reverse order.</summary>
    private static IEnumerable<(Entrant<TWorkload> Entrant, TWorkload Variant)> TurnsOf<TWorkload>(
        int round, TWorkload workload, Entrant<TWorkload>[] entrants)
    {
        foreach (var entrant in entrants.Where(entrant => entrant.Run.Does(workload)))
        {
            var variants = entrant.Run.VariantsOf(workload);
            foreach (var variant in int.IsEvenInteger(round) ? variants.Reverse() : variants)
                yield return (entrant, variant);
        }
    }

    private sealed record Entrant<TWorkload>(string Name, TSystem System, IWorkloadRun<TWorkload> Run);
}
