using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>Calls the probes as an orchestrator does. The delays pass in simulated time.</summary>
[FullTier]
public sealed class MayStopSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash))
{
    /// <summary>Longer than any timeout after which a waiting node gives up.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromSeconds(40);

    private static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(5);

    /// <summary>A released node still answers its peers until the signal arrives.</summary>
    private static readonly TimeSpan SignalDelay = TimeSpan.FromSeconds(2);

    private NodeProcess First => Home.Node("n1");

    private NodeProcess Second => Home.Node("n2");

    private NodeProcess Third => Home.Node("n3");

    [SimulatedFact]
    public async Task A_replica_with_a_full_disk_may_stop_but_stands_in_for_no_other()
    {
        SetDiskFull(Second, isFull: true);
        await PassesAsync(Second, "may-stop");
        var stop = StopAsync(Third);
        await Task.Delay(Hold, Cancellation);
        await WriteAsync(First);
        Assert.False(stop.IsCompleted);

        SetDiskFull(Second, isFull: false);
        await stop;
        await WriteAsync(First);
    }

    [SimulatedFact]
    public async Task A_replica_whose_disk_has_just_hung_is_not_counted()
    {
        await PassesAsync(Third, "may-stop");
        ProcessTable.Current.DelaySyncs(Second.Identity!.Value, TimeSpan.FromSeconds(5));
        Assert.Equal(503, (await GetAsync(Third, "may-stop")).Status);
    }

    [SimulatedFact]
    public async Task Two_held_nodes_stop_one_after_the_other()
    {
        await StopAsync(Third);
        Task[] stops = [StopAsync(First), StopAsync(Second)];
        await Task.Delay(Hold, Cancellation);
        await WriteAsync(First);

        Start(Third);
        await Task.WhenAny(stops);
        await Task.Delay(Hold, Cancellation);
        await WriteAsync(Third);

        Start(Assert.Single(Cluster.Nodes, node => node.State == NodeState.Ended));
        await Task.WhenAll(stops);
        await WriteAsync(Third);
    }

    [SimulatedFact]
    public async Task A_held_node_outlasts_a_short_loss_of_the_majority_but_not_a_long_one()
    {
        await StopAsync(Third);
        var hook = GetAsync(First, "may-stop?wait=true");
        await Second.PauseAsync(Cancellation);
        await Task.Delay(TimeSpan.FromSeconds(15), Cancellation);
        await Second.ResumeAsync(Cancellation);
        await Task.Delay(Hold, Cancellation);
        Assert.False(hook.IsCompleted);

        SetDiskFull(Second, isFull: true);
        Assert.Equal(503, (await hook).Status);
    }

    [SimulatedFact]
    public async Task Nodes_that_are_all_told_to_stop_do_not_wait_for_each_other()
    {
        var first = StopAsync(First);
        await Task.Delay(TimeSpan.FromSeconds(2), Cancellation);
        await Task.WhenAll(first, StopAsync(Second), StopAsync(Third));
    }

    [SimulatedFact]
    public async Task A_released_node_that_keeps_running_is_counted_again_later()
    {
        Assert.Equal(200, (await GetAsync(First, "may-stop?wait=true")).Status);
        Assert.Equal(503, (await GetAsync(Second, "may-stop")).Status);
        await PassesAsync(Second, "may-stop");
    }

    [SimulatedFact]
    public async Task A_node_that_restarts_during_a_blocked_change_returns_to_service()
    {
        await WriteAsync(First);
        await Cluster.JoinAsync("n4", Cancellation);
        SetDiskFull(Home.Node("n4"), isFull: true);
        var addition = NodeHttp.Json(new { Add = (string[])["n4"] });
        var change = NodeHttp.SendAsync(HttpMethod.Post, new Uri(First.Spec.Http, "v1/replicas"), addition, GracePeriod, Cancellation);
        await Eventually.HoldsAsync(async () => (await Third.Client.ReplicasAsync(Cancellation)).Joint);

        await Third.KillAsync(Cancellation);
        Start(Third);
        await PassesAsync(Third, "caught-up");
        await WriteAsync(Third);
        Assert.True((await Third.Client.ReplicasAsync(Cancellation)).Joint);
        Assert.Equal(503, (await GetAsync(Second, "may-stop")).Status);

        SetDiskFull(Home.Node("n4"), isFull: false);
        Assert.Equal(200, (await change).Status);
        await PassesAsync(Second, "may-stop");
    }

    private void Start(NodeProcess node) => node.Start(Home.Spec, Home.Spec.Nodes);

    private static void SetDiskFull(NodeProcess node, bool isFull) => ProcessTable.Current.SetDiskFull(node.Identity!.Value, isFull);

    private static Task<Reply> GetAsync(NodeProcess node, string path) =>
        NodeHttp.SendAsync(HttpMethod.Get, new Uri(node.Spec.Http, path), body: null, GracePeriod, Cancellation);

    private static Task PassesAsync(NodeProcess node, string probe) =>
        Eventually.HoldsAsync(async () => (await GetAsync(node, probe)).IsDone, $"{node.Name} passes /{probe}");

    /// <summary>Like the kubelet, stops the node whatever the hook answers.</summary>
    private static async Task StopAsync(NodeProcess node)
    {
        var hook = await GetAsync(node, "may-stop?wait=true");
        Assert.True(hook.Status is 200 or 503, $"The hook of {node.Name} did not answer: {hook.Error}");
        await Task.Delay(SignalDelay, Cancellation);
        await node.EndAsync(ClusterControl.LeaveTimeout, Cancellation);
    }

    private static async Task WriteAsync(NodeProcess node)
    {
        var register = new Uri(node.Spec.Http, "v1/registers/color");
        var reply = await NodeHttp.SendAsync(HttpMethod.Put, register, NodeHttp.Json("red"), Eventually.Patience, Cancellation);
        Assert.True(reply.IsDone, $"A write through {node.Name} failed: {reply.Error}");
    }
}
