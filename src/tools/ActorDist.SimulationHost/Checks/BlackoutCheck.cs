using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Cuts the power of all nodes right after writes to every store. No replica can then repair a write from its memory.</summary>
internal static class BlackoutCheck
{
    /// <summary>With small limits, this many writes per node make a CRDT large enough to be stored as deltas.</summary>
    private const int CrdtWrites = 16;

    /// <summary>Returns the violation, or null.</summary>
    public static async Task<string?> RunAsync(List<SimulatedNode> nodes, DiskAudit disks, FaultInjector faults)
    {
        var stores = Enumerable.Repeat(DiskAudit.Store.StateCrdt, CrdtWrites).Concat(Enum.GetValues<DiskAudit.Store>());
        foreach (var (store, node) in stores.SelectMany(_ => nodes, (store, node) => (store, node)))
        {
            if (!await MachineFaults.UntilAsync(() => disks.WriteAsync(node, store)))
                return $"liveness: {node.Name} did not acknowledge a write to {store} in a healthy cluster";
        }

        var blackout = new ScheduledFault("blackout", At: 0, For: 0, nodes.ConvertAll(node => node.Name));
        await faults.ApplyAsync(blackout, () => Task.CompletedTask);
        await faults.HealAsync(CancellationToken.None);
        return await disks.AwaitCopiesAsync() is { } lost ? $"blackout: {disks.Describe(lost)}" : null;
    }
}
