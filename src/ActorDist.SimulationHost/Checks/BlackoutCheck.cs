using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Cuts the power of all nodes right after writes to every store. No replica can then repair a write from its memory.</summary>
internal static class BlackoutCheck
{
    /// <summary>Returns the violation, or null.</summary>
    public static async Task<string?> RunAsync(List<SimulatedNode> nodes, DiskAudit disks, FaultInjector faults)
    {
        foreach (var (store, node) in Enum.GetValues<DiskAudit.Store>().SelectMany(_ => nodes, (store, node) => (store, node)))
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
