using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>With the production profile the leader acts once a second, so a stopping node often ends before it is removed.</summary>
[FullTier]
public sealed class CleanStopSpec() : ClusterTest(ClusterSpec.Of(3, "production", freePorts: true, ["actordist.faults.enabled=on"]))
{
    [SimulatedFact]
    public async Task A_node_that_stops_cleanly_is_removed_without_being_downed()
    {
        foreach (var node in Cluster.Nodes)
        {
            var survivors = Cluster.Others(node);
            var stoppedAt = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
            await node.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
            await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
            await Cluster.ResetAsync(Cancellation);

            var address = new Uri(survivors[0].Spec.Http, "cluster/timeline");
            var timeline = await NodeHttp.GetAsync<Timeline>(address, RealCluster.Deadline, Cancellation);
            var changes = timeline.Steps.Where(step => step.At >= stoppedAt && step.Kind is ("leaving" or "downed" or "removed"));
            var story = string.Join(", ", changes.Select(step => $"{step.Kind} {step.Node}"));
            Assert.Equal($"leaving {node.Name}, removed {node.Name}", story);
        }
    }

    private sealed record Timeline(IReadOnlyList<Step> Steps);

    private sealed record Step(long At, string Kind, string Node);
}
