using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>Two sides cannot reach each other, but both reach one node in the middle. The nodes run the production profile.</summary>
public abstract class PartialPartitionSpec : ClusterTest
{
    private PartialPartitionSpec(int nodes)
        : base(ClusterSpec.Of(nodes, "production", freePorts: true, ["actordist.faults.enabled=on"]))
    {
    }

    private async Task<(NodeProcess[] Survivors, NodeProcess[] Losers)> PartitionAsync()
    {
        var oldest = await Cluster.OldestAsync(Cancellation);
        NodeProcess[] nodes = [oldest, .. Cluster.Others(oldest)];
        var middle = nodes.Length / 2;
        var (survivors, losers) = (nodes[..(middle + 1)], nodes[(middle + 1)..]);
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(
            new LinkFault.Partition([.. nodes[..middle].Select(node => node.Name)], [.. losers.Select(node => node.Name)]), Cancellation);
        return (survivors, losers);
    }

    private async Task OnlySurvivorsServeAsync(NodeProcess[] survivors)
    {
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
        foreach (var (node, request) in survivors.SelectMany(_ => Cluster.NewRequests(10), (node, request) => (node, request)))
        {
            await Eventually.HoldsAsync(async () =>
                await node.Client.SubmitAsync(request, TimeSpan.FromSeconds(5), Cancellation)
                    is { Outcome: SubmitOutcome.Executed, BypassedOwner: false });
        }
    }

    [FullTier]
    public sealed class OneLink() : PartialPartitionSpec(3)
    {
        [Fact]
        public async Task Should_stop_the_younger_end_and_keep_it_out_until_the_link_heals()
        {
            var (survivors, losers) = await PartitionAsync();
            var loser = Assert.Single(losers);
            await RealCluster.WaitOutsideAsync([loser], Cancellation);
            await Eventually.HoldsAsync(async () => (await loser.Client.ReasonsAsync(Cancellation))
                .Any(reason => reason.Contains($"a connection to {survivors[0].Spec.Address}, because", StringComparison.Ordinal)));
            await OnlySurvivorsServeAsync(survivors);

            await new FaultSwitchLinks(() => Cluster.Nodes).HealAsync(Cancellation);
            await Cluster.ReadyAsync(Cancellation);
        }

        [SimulatedFact]
        public async Task Should_name_the_link_and_the_majority_in_the_health_report()
        {
            var (survivors, losers) = await PartitionAsync();
            var (health, report) = (new Uri(survivors[1].Spec.Http, "v1/health"), "");
            var expected = $"There is no connection between {survivors[0].Name} and {losers[0].Name}. The fully connected replica";

            await Eventually.HoldsAsync(
                async () => (report = $"{await NodeHttp.GetAsync<JsonNode>(health, RealCluster.Deadline, Cancellation)}")
                    .Contains(expected, StringComparison.Ordinal),
                () => $"'{expected}' is in {report}");
        }
    }

    [FullTier]
    public sealed class Bridge() : PartialPartitionSpec(5)
    {
        [Fact]
        public async Task Should_keep_the_middle_node_and_the_side_of_the_oldest()
        {
            var (survivors, losers) = await PartitionAsync();

            await RealCluster.WaitOutsideAsync(losers, Cancellation);
            await OnlySurvivorsServeAsync(survivors);
        }
    }
}
