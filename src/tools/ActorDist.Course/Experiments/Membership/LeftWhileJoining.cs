using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>
/// Holds a node in Joining by suspending leader actions, then pauses the only member. Akka's split brain resolver ignores this case.
/// </summary>
internal sealed class LeftWhileJoining : IClusterExperiment
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public string Name => "left-while-joining";

    /// <inheritdoc/>
    public string Claim =>
        "A node that loses contact with the cluster while joining gives up that join, so other nodes cannot form a second cluster with it.";

    /// <inheritdoc/>
    public string Explanation =>
        "Akka's split brain resolver ignores a node that is still joining. The node therefore has its own timeout for losing contact "
        + "with the members.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(1, "lab", freePorts: true, ["akka.cluster.leader-actions-interval=1h"]);

    /// <inheritdoc/>
    public bool NeedsSharedNetwork => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var member = cluster.Node("n1");
        var joining = cluster.StartThrough("n2", member);
        await ExperimentCluster.UntilAsync(token => IsJoiningAsync(joining, token), $"{joining.Name} joins", cancellation);
        var incarnation = joining.Incarnation;
        await member.PauseAsync(cancellation);
        cluster.Say("paused", $"{member.Name} by SIGSTOP");

        if (!await Polling.UntilAsync(IsOutsideAsync, ExperimentCluster.Patience, Interval, cancellation))
            return Finding.Violated(
                $"{joining.Name} reaches no member but is still joining after {ExperimentCluster.Patience.TotalSeconds:0} s");
        cluster.Say("waits", $"{joining.Name}, in no cluster");
        return Finding.Held(("nodes that gave up", 1));

        async Task<bool> IsOutsideAsync(CancellationToken token) =>
            joining.Incarnation > incarnation && await joining.Client.StateAsync(token) is "discovering" or "awaiting-majority";
    }

    private static async Task<bool> IsJoiningAsync(NodeProcess node, CancellationToken cancellation) =>
        await node.SeenMembersAsync(cancellation) is { Count: 2 } both && both.Any(one => !one.IsUp);
}
