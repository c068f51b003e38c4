using ActorDist.Lab.Experiments;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Nemeses.Machines;

/// <summary>
/// Changes the replicas as an operator does. When it returns the change is done: everything is on the others, so the next disk may be lost.
/// </summary>
internal static class ReplicaSet
{
    /// <summary>Brings it about that some disks are replicas and others are none. A disk that was wiped is another replica than before.</summary>
    /// <param name="nodes">The nodes; one that runs and is not concerned is asked.</param>
    /// <param name="add">Whose disks are to be replicas.</param>
    /// <param name="remove">Whose are not.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <returns>The replicas.</returns>
    /// <exception cref="ClusterException">It did not come about.</exception>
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
                    // The witness may not have heard of the new disk yet, or another change is under way.
                }

                return false;
            },
            $"{(add.Count > 0 ? $"the disks of {Names.Of(add)} are replicas" : "")}{(remove.Count > 0 ? $" (removing {Names.Of(remove)})" : "")}",
            cancellation);
        return replicas;
    }

    /// <summary>Takes in the disk of every node that is no replica.</summary>
    /// <exception cref="ClusterException">One did not become a replica.</exception>
    public static async Task TakeAllInAsync(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
    {
        foreach (var node in nodes)
            await ChangeAsync(nodes, [node.Name], [], cancellation);
    }

    private static bool IsReplica(ReplicasView view, string name) =>
        view.Reports.Any(report => string.Equals(report.Node, name, StringComparison.Ordinal) && report.IsMember);
}
