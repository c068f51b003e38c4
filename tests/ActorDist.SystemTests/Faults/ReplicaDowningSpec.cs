using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>Three replicas and two other members. n1 and n2 are a minority of the members, but a majority of the replicas.</summary>
public abstract class ReplicaDowningSpec : ClusterTest
{
    private ReplicaDowningSpec(Downing downing, params string[] settings)
        : base(RealCluster.Of(3, downing, settings))
    {
    }

    private NodeProcess[] Quorum => [Home.Node("n1"), Home.Node("n2")];

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await Cluster.JoinAsync("n4", Cancellation);
        await Cluster.JoinAsync("n5", Cancellation);
        await Cluster.MembersBecomeAsync(Cluster.Nodes, Cluster.Nodes, Cancellation);
    }

    private async Task PartitionAsync()
    {
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1", "n2"], ["n3", "n4", "n5"]), Cancellation);
        await RealCluster.WaitOutsideAsync(Cluster.Others(Quorum), Cancellation);
        foreach (var node in Quorum)
            Assert.Equal("member", await node.Client.StateAsync(Cancellation));
    }

    private async Task QuorumServesAsync()
    {
        await Cluster.MembersBecomeAsync(Quorum, Quorum, Cancellation);
        foreach (var request in Cluster.NewRequests(10))
            await Eventually.HoldsAsync(() => Quorum[0].Client.OwnerAnswersAsync(request.RequestId, TimeSpan.FromSeconds(5), Cancellation));
    }

    [FullTier]
    public sealed class EarlyMinority() : ReplicaDowningSpec(Downing.OnCrashOrTimeout, TestProfile.NoResolver)
    {
        [SimulatedFact]
        public Task Should_stop_the_side_without_the_replica_majority() => PartitionAsync();
    }

    [FullTier]
    public sealed class Resolver() : ReplicaDowningSpec(Downing.OnCrashOrTimeout, "actordist.takeover.early-minority.enabled=off")
    {
        [SimulatedFact]
        public async Task Should_keep_the_side_with_the_replica_majority()
        {
            await PartitionAsync();
            await QuorumServesAsync();
        }
    }

    [FullTier]
    public sealed class CrashEvidence() : ReplicaDowningSpec(Downing.OnCrash)
    {
        [SimulatedFact]
        public async Task Should_down_crashed_members_on_the_votes_of_a_replica_majority()
        {
            await Task.WhenAll(Cluster.Others(Quorum).Select(node => node.KillAsync(Cancellation)));
            await QuorumServesAsync();
        }
    }
}
