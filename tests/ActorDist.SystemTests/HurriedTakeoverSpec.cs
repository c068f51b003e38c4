using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Requests;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A takeover waits for none of the rounds that are made long here.</summary>
[FullTier]
public sealed class HurriedTakeoverSpec : IAsyncLifetime
{
    /// <summary>The leader has just acted when all are Up, and a region registers again after an eighth of its interval.</summary>
    private static readonly string[] LongRounds =
    [
        "akka.cluster.leader-actions-interval=8s",
        "akka.cluster.sharding.retry-interval=64s",
        "actordist.requests.retry-after=60s",
        "actordist.requests.answer-timeout=60s",
        "akka.cluster.failure-detector.acceptable-heartbeat-pause=3s",
    ];

    private static readonly TimeSpan BeforeAnyRound = TimeSpan.FromSeconds(5);
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-hurry-").FullName);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() =>
        await new ClusterControl(_home).StartAllAsync(ClusterSpec.Of(3, "lab", freePorts: true, LongRounds), new Progress<string>(), Cancel);

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }

    [Fact]
    public async Task Should_answer_what_was_sent_to_the_oldest_as_it_died_without_being_asked_again()
    {
        var oldest = _home.Node((await _home.Nodes[0].Client.MembersAsync(Cancel)).OldestName!);
        var door = _home.Nodes.First(node => node != oldest).Client;
        var requests = Workload.Of(1, 20);
        var before = await Task.WhenAll(requests.Select(request => door.SubmitAsync(request, RealCluster.Deadline, Cancel)));
        Assert.Contains(oldest.Name, before.Select(reply => reply.Owner));

        // What reaches a process that stands still is lost with it.
        await oldest.PauseAsync(Cancel);
        var asked = Task.WhenAll(requests.Select(request => door.SubmitAsync(request, BeforeAnyRound, Cancel)));
        await oldest.KillAsync(Cancel);

        var after = await asked;
        Assert.Equal(requests, after.Select(reply => reply.Effect));
        Assert.DoesNotContain(oldest.Name, after.Select(reply => reply.Owner));
    }
}
