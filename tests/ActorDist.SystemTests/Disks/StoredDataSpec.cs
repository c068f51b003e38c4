using ActorDist.Testbed.Clients;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node opens the data directory of the last release, as SIGKILL left it.</summary>
public sealed class StoredDataSpec : StoredDataTest
{
    [Fact]
    public async Task An_upgraded_node_offers_acknowledged_keys_only_after_finalization()
    {
        await StartAsync("86934b94");
        Assert.False(await SendsClockAsync());

        await Cluster.PbmAsync(Home.Nodes[0], "cluster", "finalize-upgrade");

        Assert.True(await SendsClockAsync());

        async Task<bool> SendsClockAsync()
        {
            var uri = new Uri(Home.Nodes[0].Spec.Http, "v1/registers/hello");
            var reply = await NodeHttp.SendAsync(
                HttpMethod.Put, uri, body: null, RealCluster.Deadline, Cancellation, ("Idempotency-Key", "actordist-auto..hello"));
            return reply.Headers.ContainsKey("Idempotency-Clock");
        }
    }

    [Fact]
    public async Task The_data_of_the_last_release_opens_completely()
    {
        await StartAsync("86934b94");

        await AssertStoresAsync();
        await AssertMapsAndScalingRequestsAsync();
        await AssertIdempotencyRecordsAndQueuesAsync();
        await AssertFormerNamesAndFrozenTextAsync();
        await AssertScaleKeysAndSchedulesAsync();
    }
}
