using ActorDist.Harness.Links;
using ActorDist.SystemTests.Doors;

namespace ActorDist.SystemTests.Faults;

[FullTier]
public sealed class IsolatedLeaderSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout))
{
    /// <summary>
    /// After a long pause, a stale heartbeat can make one peer look reachable, and the resolver then downs only the other. Of the two members
    /// that are left, the lowest address would win.
    /// </summary>
    [SimulatedFact]
    public async Task An_isolated_node_that_has_downed_one_peer_still_loses_its_membership()
    {
        var leader = Cluster.Nodes.MinBy(node => node.Spec.Port)!;
        var others = Cluster.Others(leader);
        var peer = (await leader.Client.MembersAsync(Cancellation)).Member(others[0].Name)!;
        using var pbm = await PbmSocket.ConnectAsync(leader.Spec.PbmPort, Cancellation);

        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition([leader.Name], [.. others.Select(node => node.Name)]), Cancellation);
        await pbm.RunAsync(["cluster", "down", "-a", peer.Node, "--force"], isStreaming: false, Cancellation);
        await Eventually.HoldsAsync(async () => (await leader.Client.MembersAsync(Cancellation)).Member(peer.Name) is { IsDown: true });

        await RealCluster.WaitOutsideAsync([leader], Cancellation);
        await Cluster.MembersBecomeAsync(others, others, Cancellation);
    }
}
