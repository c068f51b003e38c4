using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Recipes;

/// <summary>Clients, spread over the members, that acquire and release one lock as fast as possible.</summary>
/// <param name="system">The system's name.</param>
/// <param name="members">Where its members listen.</param>
/// <param name="doorOf">Creates a client for a member.</param>
/// <param name="load">How long they work.</param>
internal sealed class LockRun(string system, IReadOnlyList<Uri> members, Func<Uri, ILockDoor> doorOf, LoadOptions load) : IWorkloadRun<LockWorkload>
{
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
        var doors = Enumerable.Range(_runs++, workload.Contenders).Select(i => doorOf(members[i % members.Count])).ToArray();
        try
        {
            await Task.WhenAll(doors.Select(door => door.OpenAsync(cancellation)));
            var name = $"bench-{Guid.NewGuid():N}";
            return await new MeteredClients([], doors.Length).RunAsync(
                warmUp, window, MeteredClients.OneAfterAnother((number, _, _) => CycleAsync(doors[number], name, cancellation)), cancellation);
        }
        finally
        {
            foreach (var door in doors)
                door.Dispose();
        }
    }

    private async Task<DoorReply> CycleAsync(ILockDoor door, string name, CancellationToken cancellation)
    {
        if (await door.AcquireAsync(name, cancellation) is { } refused)
            return DoorReply.Failed(refused);
        if (Interlocked.Increment(ref _inside) != 1)
            throw new ClusterException($"two clients held the {system} lock at the same time");
        Interlocked.Decrement(ref _inside);
        return await door.ReleaseAsync(name, cancellation) is { } error ? DoorReply.Failed(error) : DoorReply.Done;
    }
}
