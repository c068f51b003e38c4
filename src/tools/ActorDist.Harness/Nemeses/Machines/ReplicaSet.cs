using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Machines;

/// <summary>
/// Changes the replica set as an operator would. Each call waits until the data is copied, so another disk may be lost afterwards.
/// </summary>
internal static class ReplicaSet
{
    /// <summary>Adds and removes replicas through an unaffected running node. A wiped node counts as a new replica.</summary>
    /// <returns>The new replica set.</returns>
    /// <exception cref="ClusterException">The change timed out.</exception>
    public static async Task<IReadOnlyList<string>> ChangeAsync(
        IReadOnlyList<NodeProcess> nodes, IReadOnlyList<string> add, IReadOnlyList<string> remove, CancellationToken cancellation)
    {
        var witness = nodes.First(node => node.State == NodeState.Running && !add.Concat(remove).Contains(node.Name, StringComparer.Ordinal)).Client;
        IReadOnlyList<string> replicas = [];
        await ExperimentCluster.UntilAsync(
            async token =>
            {
                try
                {
                    var view = await witness.ReplicasAsync(token);
                    replicas = view.Replicas;
                    var missing = add.Where(name => !IsReplica(view, name)).ToList();
                    var left = remove.Concat(missing).Where(name => view.Replicas.Contains(name, StringComparer.Ordinal)).ToList();
                    if (missing.Count + left.Count == 0 && !view.Joint)
                        return true;
                    await witness.ChangeReplicasAsync(missing, left, token);
                }
                catch (HttpRequestException)
                {
                    // The node may not know the new disk yet, or another change is in progress.
                }

                return false;
            },
            $"{(add.Count > 0 ? $"the disks of {Names.Of(add)} are replicas" : "")}{(remove.Count > 0 ? $" (removing {Names.Of(remove)})" : "")}",
            cancellation);
        return replicas;
    }

    /// <summary>Adds every node that is not yet a replica.</summary>
    /// <exception cref="ClusterException">A change timed out.</exception>
    public static async Task TakeAllInAsync(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
    {
        foreach (var node in nodes)
            await ChangeAsync(nodes, [node.Name], [], cancellation);
    }

    private static bool IsReplica(ReplicasView view, string name) =>
        view.Reports.Any(report => string.Equals(report.Node, name, StringComparison.Ordinal) && report.IsMember);
}
