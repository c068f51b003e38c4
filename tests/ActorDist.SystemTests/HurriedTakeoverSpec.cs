using ActorDist.Harness.Requests;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A failover does not wait for any periodic task or retry. This test makes their intervals very long.</summary>
[FullTier]
public sealed class HurriedTakeoverSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash, LongRounds))
{
    /// <summary>
    /// The leader has just run its actions when all nodes are Up. A region registers again after an eighth of retry-interval.
    /// </summary>
    private static readonly string[] LongRounds =
    [
        "akka.cluster.leader-actions-interval=8s",
        "akka.cluster.sharding.retry-interval=64s",
        "actordist.requests.retry-after=60s",
        "actordist.requests.answer-timeout=60s",
        "actordist.requests.bypass-silent-owner=off",
    ];

    private static readonly TimeSpan BeforeAnyRound = TimeSpan.FromSeconds(5);

    [SimulatedFact]
    public async Task Should_answer_requests_in_flight_to_the_dying_oldest_node_without_a_client_retry()
    {
        var oldest = Home.Node((await Home.Nodes[0].Client.MembersAsync(Cancellation)).OldestName!);
        var door = Home.Nodes.First(node => node != oldest).Client;
        var requests = Workload.Of(1, 20);
        var before = await Task.WhenAll(requests.Select(request => door.SubmitAsync(request, RealCluster.Deadline, Cancellation)));
        Assert.Contains(oldest.Name, before.Select(reply => reply.Owner));

        // Pause the node first, so that the requests that reach it are lost in the kill.
        await oldest.PauseAsync(Cancellation);
        var asked = Task.WhenAll(requests.Select(request => door.SubmitAsync(request, BeforeAnyRound, Cancellation)));
        await oldest.KillAsync(Cancellation);

        var after = await asked;
        Assert.Equal(requests, after.Select(reply => reply.Effect));
        Assert.DoesNotContain(oldest.Name, after.Select(reply => reply.Owner));
    }
}
