using ActorDist.Bench.Quorum.Endpoints;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Quorum.Loads;

/// <summary>Runs the workloads of one store on a started cluster.</summary>
/// <param name="members">Its nodes.</param>
/// <param name="lastWrite">The last-write-wins clients.</param>
/// <param name="siblings">The clients that keep siblings, or null if the store does not support them.</param>
/// <param name="load">The key count and durations.</param>
/// <param name="progress">Receives status text.</param>
internal sealed class StoreRun(IReadOnlyList<ISystemMember> members, EndpointRing lastWrite, EndpointRing? siblings, LoadOptions load, IProgress<string> progress)
    : IWorkloadRun<StoreWorkload>, IDisposable
{
    /// <inheritdoc/>
    public bool Does(StoreWorkload workload) => EndpointsOf(workload) is not null;

    /// <inheritdoc/>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        List<StoreWorkload> workloads = [.. StoreWorkload.All.Where(Does)];
        progress.Report($"loading {load.Keys:N0} keys");
        foreach (var endpoints in workloads.Select(workload => EndpointsOf(workload)!).Distinct())
        {
            await endpoints.WaitAsync(cancellation);
            await new ObjectLoad(endpoints).WriteAsync([.. Enumerable.Range(0, load.Keys)], cancellation);
        }

        progress.Report($"warming up for {load.WarmUp.TotalSeconds:0} s");
        foreach (var workload in workloads)
            await RunAsync(workload, TimeSpan.Zero, load.WarmUp / workloads.Count, cancellation);
    }

    /// <inheritdoc/>
    public async Task<Measurement> MeasureAsync(StoreWorkload workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        progress.Report(workload.Title);
        return Measurement.Of(await RunAsync(workload, warmUp, load.Window, cancellation), load.Window);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lastWrite.Dispose();
        siblings?.Dispose();
    }

    private EndpointRing? EndpointsOf(StoreWorkload workload) => workload.HasSiblings ? siblings : lastWrite;

    private Task<LoadMeter> RunAsync(StoreWorkload workload, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation) =>
        new ObjectLoad(EndpointsOf(workload)!).MeasureAsync(members, workload.IsPut, load.Keys, warmUp, window, cancellation);
}
