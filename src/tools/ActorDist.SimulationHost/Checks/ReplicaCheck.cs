using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Reads the disks after the clients have stopped, until all replicas hold the same registers.</summary>
internal static class ReplicaCheck
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Returns a lasting difference, or null.</summary>
    public static async Task<string?> RunAsync(IReadOnlyList<SimulatedNode> nodes)
    {
        // Maintenance keeps writing, so a register passes as soon as it has been equal once.
        HashSet<RegisterKey>? differing = null;
        Dictionary<RegisterKey, (long Version, string Content)>[] disks = [];
        var converged = await Polling.UntilAsync(
            async _ =>
            {
                disks = await Task.WhenAll(nodes.Select(node => node.CallAsync((AcceptorStore store) => Task.FromResult(Read(store)))));
                differing ??= [.. disks.SelectMany(disk => disk.Keys)];
                differing.RemoveWhere(key => disks.All(disk => disk.GetValueOrDefault(key) == disks[0].GetValueOrDefault(key)));
                return differing.Count == 0;
            },
            Timeout,
            Interval,
            CancellationToken.None);
        if (converged)
            return null;
        var first = differing!.Min();
        var versions = nodes.Zip(disks, (node, disk) => $"{(disk.TryGetValue(first, out var held) ? $"version {held.Version}" : "absent")} on {node.Name}");
        return $"replicas: {differing!.Count} registers differ after {Timeout.TotalSeconds:0} s without clients. {first} is {string.Join(", ", versions)}";
    }

    private static Dictionary<RegisterKey, (long Version, string Content)> Read(AcceptorStore store) => store.Scan(after: null, int.MaxValue, out _)
        .Select(each => (each.Key, State: RegisterState.Decode(each.Value.State)))
        .Where(each => each.State.Exists)
        .ToDictionary(each => each.Key, each => (each.State.Version, Convert.ToBase64String(each.State.Content.Span)));
}
