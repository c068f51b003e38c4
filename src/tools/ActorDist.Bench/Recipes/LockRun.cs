using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Recipes;

/// <summary>Clients, spread over the members, that acquire and release one lock as fast as possible.</summary>
/// <param name="system">The system's name.</param>
/// <param name="members">Where its members listen.</param>
/// <param name="endpointOf">Creates a client for a member.</param>
/// <param name="load">How long they work.</param>
internal sealed class LockRun(string system, IReadOnlyList<Uri> members, Func<Uri, ILockEndpoint> endpointOf, LoadOptions load) : IWorkloadRun<LockWorkload>
{
    /// <summary>Each client holds its first lock of a warm-up this long. Measured cycles are too short to overlap visibly.</summary>
    private static readonly TimeSpan CheckedHold = TimeSpan.FromMilliseconds(20);

    private int _inside;
    private int _runs;

    /// <summary>Warms up the contended and uncontended code paths on every member.</summary>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        foreach (var workload in members.SelectMany(_ => LockWorkload.All))
            await RunAsync(workload, load.WarmUp / (members.Count * LockWorkload.All.Count), TimeSpan.Zero, cancellation);
    }

    /// <summary>Measures one window.</summary>
    /// <exception cref="ClusterException">Two clients held the lock at once.</exception>
    public async Task<Measurement> MeasureAsync(LockWorkload workload, TimeSpan warmUp, CancellationToken cancellation) =>
        Measurement.Of(await RunAsync(workload, warmUp, load.Window, cancellation), load.Window);

    private async Task<LoadMeter> RunAsync(LockWorkload workload, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation)
    {
        // The proposing member is faster than the others, so a lone contender moves to the next member in each run.
        var endpoints = Enumerable.Range(_runs++, workload.Contenders).Select(i => endpointOf(members[i % members.Count])).ToArray();
        try
        {
            await Task.WhenAll(endpoints.Select(endpoint => endpoint.OpenAsync(cancellation)));
            var name = $"bench-{Guid.NewGuid():N}";
            var cycles = MeteredClients.OneAfterAnother((number, done, _) =>
                CycleAsync(endpoints[number], name, holds: done == 0 && window == TimeSpan.Zero, cancellation));
            return await new MeteredClients([], endpoints.Length).RunAsync(warmUp, window, cycles, cancellation);
        }
        finally
        {
            foreach (var endpoint in endpoints)
                endpoint.Dispose();
        }
    }

    private async Task<EndpointReply> CycleAsync(ILockEndpoint endpoint, string name, bool holds, CancellationToken cancellation)
    {
        if (await endpoint.AcquireAsync(name, cancellation) is { } refused)
            return EndpointReply.Failed(refused);
        if (Interlocked.Increment(ref _inside) != 1)
            throw new ClusterException($"two clients held the {system} lock at the same time");
        if (holds)
            await Task.Delay(CheckedHold, cancellation);
        Interlocked.Decrement(ref _inside);
        return await endpoint.ReleaseAsync(name, cancellation) is { } error ? EndpointReply.Failed(error) : EndpointReply.Done;
    }
}
