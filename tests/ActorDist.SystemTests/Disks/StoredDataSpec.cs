using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node opens the data directory of the last release, as SIGKILL left it.</summary>
public sealed class StoredDataSpec : StoredDataTest
{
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
