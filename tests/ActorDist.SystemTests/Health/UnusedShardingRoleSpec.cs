using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.Health;

[FullTier]
public sealed class UnusedShardingRoleSpec() : ClusterTest(RealCluster.Of(1))
{
    [Fact]
    public async Task Health_says_that_no_member_can_host_the_shards()
    {
        await Home.Node("n1").KillAsync(Cancellation);
        Home.Save(Home.Spec.WithSettings("n1", "akka.cluster.sharding.role=backend"));
        var node = Home.Node("n1");
        var url = new Uri(node.Spec.Http, "v1/health");

        node.Start(Home.Spec, Home.Spec.Seeds());

        await Eventually.HoldsAsync(async () =>
        {
            var reply = await NodeHttp.SendAsync(HttpMethod.Get, url, body: null, RealCluster.Deadline, Cancellation);
            return reply.IsDone && reply.Read<Summary>(url) is { Status: not "ok" } health
                && health.Causes.Any(cause => cause.Contains("none has the role 'backend'", StringComparison.Ordinal));
        });
    }

    private sealed record Summary(string Status, IReadOnlyList<string> Causes);
}
