using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Recipes;

/// <summary>Contenders that acquire and release one lock as fast as it comes round, spread over the members.</summary>
/// <param name="system">The system's name.</param>
/// <param name="members">Where its members listen.</param>
/// <param name="doorOf">A contender at a member.</param>
/// <param name="load">How long they work.</param>
internal sealed class LockRun(string system, IReadOnlyList<Uri> members, Func<Uri, ILockDoor> doorOf, LoadOptions load) : IWorkloadRun<LockWorkload>
{
    private int _inside;
    private int _runs;

    /// <inheritdoc/>
    /// <remarks>A lock that is free takes other ways through the code than one that is waited for: both are warmed up, at every member.</remarks>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        foreach (var workload in members.SelectMany(_ => LockWorkload.All))
            await RunAsync(workload, load.WarmUp / (members.Count * LockWorkload.All.Count), TimeSpan.Zero, cancellation);
    }

    /// <inheritdoc/>
    /// <exception cref="ClusterException">Two held the lock at a time.</exception>
    public async Task<Measurement> MeasureAsync(LockWorkload workload, TimeSpan warmUp, CancellationToken cancellation) =>
        Measurement.Of(await RunAsync(workload, warmUp, load.Window, cancellation), load.Window);

    private async Task<LoadMeter> RunAsync(LockWorkload workload, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation)
    {
        // The member that proposes is quicker than the others: a lone contender is at the next one each time.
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
