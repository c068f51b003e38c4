using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Pauses a node with SIGSTOP until the resolver removes it. Its peers cannot distinguish the pause from a crash.</summary>
internal sealed class SlowIsDead : SplitExperiment
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public override string Name => "slow-is-dead";

    /// <inheritdoc/>
    public override string Claim =>
        "A paused node is indistinguishable from a dead one and is removed. When it resumes, it gives up its shards and joins again.";

    /// <inheritdoc/>
    public override string Explanation =>
        "The other nodes see only missing heartbeats, so they remove the node after a timeout. Removal is final for an actor "
        + "system, so the node starts a new one when it finds that it was removed.";

    /// <inheritdoc/>
    protected override bool Heals => true;

    /// <inheritdoc/>
    protected override IReadOnlyList<NodeProcess> Survivors(IReadOnlyList<NodeProcess> nodes) => [.. nodes.SkipLast(1)];

    /// <inheritdoc/>
    protected override async Task<string?> SplitAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (paused, others) = (cluster.Nodes[^1], cluster.Nodes.SkipLast(1).ToList());
        await paused.PauseAsync(cancellation);
        cluster.Say("paused", $"{paused.Name} by SIGSTOP");
        var isRemoved = await Polling.UntilAsync(
            async token =>
            {
                foreach (var other in others)
                {
                    if ((await other.Client.MembersAsync(token)).Member(paused.Name) is not null)
                        return false;
                }

                return true;
            },
            ExperimentCluster.Patience,
            Interval,
            cancellation);
        if (!isRemoved)
            return $"{paused.Name} is paused but is still a member after {ExperimentCluster.Patience.TotalSeconds:0} s";
        cluster.Say("removed", $"{paused.Name}, which is still paused");
        await paused.ResumeAsync(cancellation);
        cluster.Say("resumed", $"{paused.Name} by SIGCONT");
        return null;
    }
}
