using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Kills all nodes and restarts one as its own seed node, like a machine that reboots before the others.</summary>
internal sealed class SecondCluster : IClusterExperiment
{
    private const string First = "n1";
    private static readonly TimeSpan Alone = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public string Name => "second-cluster";

    /// <inheritdoc/>
    public string Claim =>
        "A node whose disk belongs to a cluster never bootstraps a second one. It waits for the other nodes and rejoins them.";

    /// <inheritdoc/>
    public string Explanation =>
        "The node's disk records the cluster that it belongs to. A node with such a disk only joins, even if it is its own seed "
        + "node.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        foreach (var node in cluster.Nodes)
            await cluster.KillAsync(node.Name, cancellation);
        cluster.StartByItself(First);
        var first = cluster.Node(First);
        if (await Polling.UntilAsync(async token => await UpAsync(first, token) > 0, Alone, Interval, cancellation))
            return Finding.Violated(
                $"{First} bootstrapped a cluster alone, although its disk belongs to a cluster of {cluster.Nodes.Count}");
        var reasons = await first.Client.ReasonsAsync(cancellation);
        cluster.Say("waits", $"{First}: {string.Join(" ", reasons)}");

        // The reasons of a ready node are only warnings, such as a nearly full disk.
        if (reasons.Count == 0 || await first.Client.IsReadyAsync(cancellation))
            return Finding.Unknown($"{First} did not report why it is waiting");

        foreach (var node in cluster.Nodes.Where(node => node != first))
            await cluster.StartAsync(node.Name, cancellation);
        await ExperimentCluster.UntilAsync(
            async token => await UpAsync(first, token) == cluster.Nodes.Count, $"{First} is in one cluster with all others", cancellation);
        return Finding.Held(("nodes", cluster.Nodes.Count));
    }

    private static async Task<int> UpAsync(NodeProcess node, CancellationToken cancellation) =>
        (await node.SeenMembersAsync(cancellation)).Count(member => member.IsUp);
}
