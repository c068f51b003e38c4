using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Health;

[FullTier]
public sealed class AppVersionSpec() : ClusterTest(RealCluster.Of(1))
{
    [SimulatedFact]
    public async Task The_doctor_names_a_member_with_another_app_version()
    {
        using var http = new KeyedDoor([Home.Node("n1")]);
        Assert.DoesNotContain("app-version", await DiagnoseAsync(), StringComparison.Ordinal);
        Home.Save(Home.Spec.With("n2").WithSettings("n2", "akka.cluster.app-version=9.9.9"));

        Home.Node("n2").Start(Home.Spec, Home.Spec.Seeds());

        await Eventually.HoldsAsync(async () => (await DiagnoseAsync()).Contains("on n1; 9.9.9 on n2", StringComparison.Ordinal));

        async Task<string> DiagnoseAsync() => (await http.SendAsync("GET", "v1/doctor")).Body;
    }
}
