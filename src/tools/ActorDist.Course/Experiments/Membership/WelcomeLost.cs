using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>
/// Cuts the link while a joining node's Welcome is in flight. The member removes and quarantines the node. The node never learns that it
/// joined, so its resolver does not shut it down.
/// </summary>
internal sealed class WelcomeLost : IClusterExperiment
{
    /// <summary>The time that the Welcome spends in flight.</summary>
    private const string Delay = "2s";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public string Name => "welcome-lost";

    /// <inheritdoc/>
    public string Claim =>
        "A joining node that is removed before its Welcome message arrives still becomes a member, without operator action.";

    /// <inheritdoc/>
    public string Explanation =>
        "The cluster never readmits a removed incarnation, so waiting cannot help. A node whose join has failed restarts by itself, "
        + "and joins as a new incarnation.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(1, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public bool NeedsSharedNetwork => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        // Join once first: the fault switch addresses links by node name, and only learns the names of members.
        var member = cluster.Node("n1");
        var joining = cluster.StartThrough("n2", member);
        await ExperimentCluster.UntilAsync(token => AreUpAsync(joining, token), $"{joining.Name} is up", cancellation);
        await ExperimentCluster.UntilAsync(
            async token => (await new NodeSwitch(member).LookAsync(token)).Links.Any(link => link is { To: "n2", Channel: "akka" }),
            $"{member.Name} knows the name of {joining.Name}",
            cancellation);
        await cluster.LeaveAsync(joining.Name, cancellation);
        await UntilMembersAsync(member, 1, $"{joining.Name} has left", cancellation);
        joining.WipeDisk();

        await cluster.BreakAsync(new LinkFault.Slow(Delay), $"messages from {member.Name} are delayed by {Delay}", cancellation);
        cluster.Faults.Launch(joining.Name);
        await UntilMembersAsync(member, 2, $"{member.Name} admits {joining.Name}", cancellation);
        await cluster.BreakAsync(new LinkFault.OneWay(member.Name, joining.Name), $"messages from {member.Name} are dropped", cancellation);
        await UntilMembersAsync(member, 1, $"{member.Name} removes {joining.Name}", cancellation);
        cluster.Say("removed", $"{joining.Name}, by {member.Name}");
        if (joining.State != NodeState.Running || (await joining.Client.MembersAsync(cancellation)).Members.Count > 0)
            return Finding.Unknown($"the welcome reached {joining.Name} before the link was cut");

        await cluster.HealAsync(cancellation);
        return await Polling.UntilAsync(token => AreUpAsync(joining, token), ExperimentCluster.Patience, Interval, cancellation)
            ? Finding.Held(("members", 2))
            : Finding.Violated(
                $"all links are restored, but {joining.Name} is not a member after {ExperimentCluster.Patience.TotalSeconds:0} s");
    }

    private static async Task<bool> AreUpAsync(NodeProcess node, CancellationToken cancellation) =>
        await node.SeenMembersAsync(cancellation) is [{ IsUp: true }, { IsUp: true }];

    private static Task UntilMembersAsync(NodeProcess node, int count, string what, CancellationToken cancellation) =>
        ExperimentCluster.UntilAsync(async token => (await node.SeenMembersAsync(token)).Count == count, what, cancellation);
}
