using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>Real processes, because a restart within a process must bind the same ports and keep handling signals.</summary>
[FullTier]
public sealed class MinorityStaysUpSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout))
{
    [Fact]
    public async Task Nodes_that_are_all_cut_off_answer_local_calls_and_form_their_cluster_again_after_one_heal_command()
    {
        var first = Cluster.Nodes[0];
        var last = Cluster.Nodes[2];
        var processes = Cluster.Nodes.Select(node => node.Identity).ToList();
        Assert.True((await SendAsync(last, HttpMethod.Put, "v1/registers/kept", "before")).IsDone);
        await Cluster.PbmAsync(first, "fault", "clock", "-n", last.Name, "--skew", "5s");
        var links = new FaultSwitchLinks(() => Cluster.Nodes);
        await links.BreakAsync(new LinkFault.Partition(["n1"], ["n2", "n3"]), Cancellation);
        await links.BreakAsync(new LinkFault.Partition(["n2"], ["n3"]), Cancellation);

        await RealCluster.WaitOutsideAsync(Cluster.Nodes, Cancellation);

        foreach (var node in Cluster.Nodes)
        {
            Assert.True((await SendAsync(node, HttpMethod.Post, "v1/crdts/pncounter/visits?w=local", new { Act = "inc" })).IsDone);
            Assert.True((await SendAsync(node, HttpMethod.Post, "v1/crdts/op-counter/likes?w=local", new { Act = "inc" })).IsDone);
            await Eventually.HoldsAsync(
                async () => (await SendAsync(node, HttpMethod.Put, "v1/quorum/shop/cart?w=1&sloppy=on", "x")).IsDone);
        }

        var stale = await SendAsync(last, HttpMethod.Get, "v1/registers/kept?read=stale");
        Assert.Contains("before", stale.BodyText, StringComparison.Ordinal);
        Assert.False((await SendAsync(last, HttpMethod.Get, "v1/registers/kept")).IsDone);
        Assert.Equal("5s", (await new NodeSwitch(last).LookAsync(Cancellation)).ClockSkew);
        var leave = await Script.RunAsync("scripts/pbm", Cluster.Home.Folder, [last.Name, "cluster", "leave"]);
        Assert.Contains("in no cluster", leave.ToString(), StringComparison.Ordinal);

        await Cluster.PbmAsync(last, "fault", "heal");

        await Cluster.ReadyAsync(Cancellation);
        Assert.Equal(processes, Cluster.Nodes.Select(node => node.Identity));
        var counters = first.Client;
        await Eventually.HoldsAsync(async () => await counters.CountAsync("pncounter", "visits", Reach.All, Cancellation) == 3);
        await Eventually.HoldsAsync(async () => await counters.CountAsync("op-counter", "likes", Reach.Local, Cancellation) == 3);
    }

    [Fact]
    public async Task SIGTERM_stops_a_node_in_the_middle_of_its_restart()
    {
        var node = Cluster.Nodes[2];
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1", "n2"], ["n3"]), Cancellation);
        await Eventually.HoldsAsync(async () => await node.Client.StateAsync(Cancellation) is not "member");

        await node.StopAsync(ClusterControl.LeaveTimeout, Cancellation);

        Assert.Equal(0, node.ExitCode);
    }

    private static Task<Reply> SendAsync(NodeProcess node, HttpMethod method, string route, object? body = null) => NodeHttp.SendAsync(
        method, new Uri(node.Spec.Http, route), body is null ? null : NodeHttp.Json(body), RealCluster.Deadline, Cancellation);
}
