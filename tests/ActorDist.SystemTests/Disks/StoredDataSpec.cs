using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node opens the data directory of the last release, as SIGKILL left it.</summary>
public sealed class StoredDataSpec : StoredDataTest
{
    [Fact]
    public async Task The_data_of_the_last_release_opens_completely()
    {
        await StartAsync(LastRelease.Commit);

        await AssertValuesAsync(LastRelease.Commit);
    }
}
