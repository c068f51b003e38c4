using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node opens the data directory of each release before the last one, as SIGKILL left it.</summary>
[FullTier]
public sealed class OlderStoredDataSpec : StoredDataTest
{
    [Theory]
    [InlineData("786902d")]
    [InlineData("be13fe2")]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    [InlineData("86934b94")]
    [InlineData("7260e2fc")]
    public async Task The_data_of_an_older_release_opens_completely(string release)
    {
        await StartAsync(release);

        await AssertValuesAsync(release);
    }

    [Theory]
    [InlineData(null)]
    [InlineData((byte)8)]
    public async Task A_node_uses_the_last_releases_formats_as_soon_as_it_has_opened_old_data(byte? clusterVersion)
    {
        await StartAsync("fd468a0a", clusterVersion);
        using var http = new KeyedDoor(Home.Nodes);

        Assert.Contains("not finalized", (await http.SendAsync("GET", "v1/doctor")).Body, StringComparison.Ordinal);
        Assert.Equal(409, await ScaleByFormerNameAsync(http, "shop"));
        Assert.True(await SendsClockAsync());
    }

    private async Task<bool> SendsClockAsync()
    {
        var uri = new Uri(Home.Nodes[0].Spec.Http, "v1/registers/hello");
        var reply = await NodeHttp.SendAsync(
            HttpMethod.Put, uri, body: null, RealCluster.Deadline, Cancellation, ("Idempotency-Key", "actordist-auto..hello"));
        return reply.Headers.ContainsKey("Idempotency-Clock");
    }

    private static async Task<int> ScaleByFormerNameAsync(KeyedDoor http, string name)
    {
        await http.OnceAsync(
            "PUT", $"v1.0/acme/groups/{name}/config",
            $$"""{"metadata":{},"name":"old-{{name}}","cooldown":0,"minEntities":0,"maxEntities":50}""");
        return (await http.SendAsync("PUT", $"v1/requests/former-{name}", $$"""{"groupId":"acme/{{name}}","change":1}""")).Status;
    }
}
