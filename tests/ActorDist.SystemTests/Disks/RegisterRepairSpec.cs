using ActorDist.Client;
using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.Disks;

[FullTier]
public sealed class RegisterRepairSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash))
{
    [SimulatedFact]
    public async Task Should_have_every_missed_write_when_the_doctor_says_so()
    {
        var returning = Home.Node("n3");
        using var client = new ClusterClient(new ClientOptions(Home.Node("n1").Spec.Http));
        await returning.KillAsync(Cancellation);
        for (var i = 0; i < 600; i++)
            await client.Registers.PutAsync($"k{i}", $"v{i}", Cancellation);
        await Cluster.RestoreAsync(Cancellation);

        await Eventually.HoldsAsync(async () => (await RepairReport.ReadAsync(returning.Spec.Http, Cancellation)).GetValueOrDefault("n3"));
        await Task.WhenAll(Cluster.Others(returning).Select(node => node.KillAsync(Cancellation)));

        using var http = new HttpClient { BaseAddress = returning.Spec.Http };
        for (var i = 0; i < 600; i++)
            Assert.Equal($"v{i}", await http.GetStringAsync(new Uri($"v1/registers/k{i}?read=stale", UriKind.Relative), Cancellation));
        await Eventually.HoldsAsync(async () => !(await RepairReport.ReadAsync(returning.Spec.Http, Cancellation))["n3"]);
    }
}
