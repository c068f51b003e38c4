using ActorDist.Testbed.Requests;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A takeover waits for none of the rounds that are made long here.</summary>
[FullTier]
public sealed class HurriedTakeoverSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash, LongRounds))
{
    /// <summary>The leader has just acted when all are Up, and a region registers again after an eighth of its interval.</summary>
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
    public async Task Should_answer_what_was_sent_to_the_oldest_as_it_died_without_being_asked_again()
    {
        var oldest = Home.Node((await Home.Nodes[0].Client.MembersAsync(Cancellation)).OldestName!);
        var door = Home.Nodes.First(node => node != oldest).Client;
        var requests = Workload.Of(1, 20);
        var before = await Task.WhenAll(requests.Select(request => door.SubmitAsync(request, RealCluster.Deadline, Cancellation)));
        Assert.Contains(oldest.Name, before.Select(reply => reply.Owner));

        // What reaches a process that stands still is lost with it.
        await oldest.PauseAsync(Cancellation);
        var asked = Task.WhenAll(requests.Select(request => door.SubmitAsync(request, BeforeAnyRound, Cancellation)));
        await oldest.KillAsync(Cancellation);

        var after = await asked;
        Assert.Equal(requests, after.Select(reply => reply.Effect));
        Assert.DoesNotContain(oldest.Name, after.Select(reply => reply.Owner));
    }
}
