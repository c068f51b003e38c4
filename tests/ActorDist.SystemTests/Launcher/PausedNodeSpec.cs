using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

[FullTier]
public sealed class PausedNodeSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Requests_say_that_they_bypassed_a_paused_node_and_a_heal_reaches_it_when_it_resumes()
    {
        await using var user = new Presenter();
        await user.TypeAsync(Presenter.Up("3"));
        foreach (var button in (string[])["partition?nodes=n3", "nodes/n3/pause", "heal"])
            Assert.True(await user.PressAsync(button));

        var orders = 0;
        await Eventually.HoldsAsync(async () =>
        {
            var piped = await user.TryAsync($"pbm autoscale submit -i order-{++orders} -g web -c 1");
            return piped.Error.Contains("bypassed its unavailable owner", StringComparison.Ordinal);
        });

        await user.TypeAsync("cluster.sh resume n3");

        var register = new Uri(user.Home.Node("n3").Spec.Http, "v1/registers/color");
        await Eventually.HoldsAsync(
            async () => (await NodeHttp.SendAsync(HttpMethod.Put, register, NodeHttp.Json(1), RealCluster.Deadline, Cancellation)).IsDone,
            "n3 reaches a majority");
    }
}
