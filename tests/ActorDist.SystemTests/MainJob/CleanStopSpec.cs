using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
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

            Assert.Equal([$"leaving {node.Name}", $"removed {node.Name}"], await ChangesAsync(survivors[0], stoppedAt));
        }
    }

    [SimulatedFact(MaxSimulatedMinutes = 20)]
    public async Task Two_nodes_whose_clean_stops_overlap_are_not_downed()
    {
        var (first, second, survivor) = (Cluster.Nodes[0], Cluster.Nodes[1], Cluster.Nodes[2]);
        for (var gapMs = 0; gapMs <= 2_000; gapMs += 200)
        {
            var stoppedAt = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
            var firstStop = first.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
            await Task.Delay(gapMs, Cancellation);
            await Task.WhenAll(firstStop, second.StopAsync(ClusterControl.LeaveTimeout, Cancellation));
            await Cluster.MembersBecomeAsync([survivor], [survivor], Cancellation);
            await Cluster.ResetAsync(Cancellation);

            var changes = await ChangesAsync(survivor, stoppedAt);
            Assert.Equal(["leaving n1", "leaving n2", "removed n1", "removed n2"], changes.Order(StringComparer.Ordinal));
        }
    }

    [SimulatedFact]
    public async Task A_node_that_is_told_to_leave_exits_with_code_0() => Assert.Equal(0, await ExitCodeAfterAsync("leave"));

    [SimulatedFact]
    public async Task A_reachable_node_that_is_downed_exits_with_code_255() =>
        Assert.Equal(255, await ExitCodeAfterAsync("down", "--force"));

    private async Task<int?> ExitCodeAfterAsync(params string[] command)
    {
        var (asked, removed) = (Cluster.Nodes[0], Cluster.Nodes[1]);
        using var pbm = await PbmSocket.ConnectAsync(asked.Spec.PbmPort, Cancellation);

        await pbm.RunAsync(["cluster", .. command, "-a", removed.Name], isStreaming: false, Cancellation);

        await Eventually.HoldsAsync(() => removed.State == NodeState.Ended);
        return removed.ExitCode;
    }

    private static async Task<List<string>> ChangesAsync(NodeProcess observer, long since)
    {
        var address = new Uri(observer.Spec.Http, "cluster/timeline");
        var timeline = await NodeHttp.GetAsync<Timeline>(address, RealCluster.Deadline, Cancellation);
        var changes = timeline.Steps.Where(step => step.At >= since && step.Kind is ("leaving" or "downed" or "removed"));
        return [.. changes.Select(step => $"{step.Kind} {step.Node}")];
    }

    private sealed record Timeline(IReadOnlyList<Step> Steps);

    private sealed record Step(long At, string Kind, string Node);
}
