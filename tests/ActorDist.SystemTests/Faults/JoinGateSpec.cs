using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>Three replicas and a paused member, which is never downed. It keeps each joining member from becoming Up.</summary>
[FullTier]
public sealed class JoinGateSpec() : ClusterTest(RealCluster.Of(
    3, Downing.OnCrashOrTimeout, "akka.cluster.split-brain-resolver.stable-after=1h", "actordist.takeover.early-minority.enabled=off"))
{
    [SimulatedFact]
    public async Task A_broken_link_keeps_a_node_out_if_a_joining_replica_completes_the_majority()
    {
        var (joining, cutOff) = (Home.Node("n1"), Home.Node("n2"));
        await Cluster.JoinAsync("n4", Cancellation);
        await joining.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        await cutOff.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        await Cluster.MembersBecomeAsync(Home.Alive, Home.Alive, Cancellation);
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n2"], ["n3"]), Cancellation);
        await Home.Node("n4").PauseAsync(Cancellation);
        joining.Start(Home.Spec, Home.Spec.Nodes);
        await Eventually.HoldsAsync(async () => (await Home.Node("n3").Client.ReplicasAsync(Cancellation)).Reports.Count > 1);

        cutOff.Start(Home.Spec, Home.Spec.Nodes);

        await Eventually.HoldsAsync(async () => (await cutOff.Client.ReasonsAsync(Cancellation))
            .Any(reason => reason.Contains("must reach every member", StringComparison.Ordinal)));
        var members = (await joining.Client.MembersAsync(Cancellation)).Members;
        Assert.Equal([("n1", false), ("n3", true), ("n4", true)], members.Select(member => (member.Name, member.IsUp)).Order());
    }

    [SimulatedFact]
    public async Task A_load_balancer_may_use_a_replica_before_its_join_until_the_members_prove_to_serve_without_it()
    {
        var cutOff = Home.Node("n2");
        await cutOff.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        await Cluster.MembersBecomeAsync(Home.Alive, Home.Alive, Cancellation);
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n2"], ["n3"]), Cancellation);

        cutOff.Start(Home.Spec, Home.Spec.Nodes);

        await Eventually.HoldsAsync(async () => (await AskAsync("true")).IsDone);
        Assert.Equal(503, (await AskAsync("false")).Status);
        Assert.Equal(400, (await AskAsync("soon")).Status);
        await Eventually.HoldsAsync(async () => (await AskAsync("true")).Status == 503);
        Assert.Equal("awaiting-links", await cutOff.Client.StateAsync(Cancellation));

        Task<Client.Reply> AskAsync(string beforeJoin) => NodeHttp.SendAsync(
            HttpMethod.Get, new Uri(cutOff.Spec.Http, $"ready?before-join={beforeJoin}"), null, RealCluster.Deadline, Cancellation);
    }
}
