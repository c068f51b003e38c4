using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>SIGSTOP leaves a node's connections open but silent, so only the failure detector's timeout can remove it.</summary>
[FullTier]
public sealed class PauseSpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrashOrTimeout))
{
    [SimulatedFact]
    public async Task Should_remove_a_node_after_a_long_pause_and_admit_it_again_when_it_resumes()
    {
        var paused = Cluster.Others(await Cluster.OldestAsync(Cancellation))[^1];
        var others = Cluster.Others(paused);
        var load = await AcknowledgedLoad.StartAsync(Cluster, others, Cancellation);

        var incarnation = paused.Incarnation;
        await paused.PauseAsync(Cancellation);
        Assert.Equal(NodeState.Paused, paused.State);
        await Cluster.MembersBecomeAsync(others, others, Cancellation);
        await load.AllShardsAnswerAsync(others, Cancellation);
        Assert.Equal(NodeState.Paused, paused.State);

        // The node still believes that it owns shards that have moved. It must notice, and return as a new member.
        await paused.ResumeAsync(Cancellation);
        await Eventually.HoldsAsync(() => paused.Incarnation > incarnation, () => $"{paused.Name} restarts after it was removed");
        await Cluster.MembersBecomeAsync(Cluster.Nodes, Cluster.Nodes, Cancellation);
        await load.HoldsOnAsync(Cluster.Nodes, Cancellation);
    }
}
