using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>CRDTs on nodes that were away for longer than pruning markers are kept.</summary>
[FullTier]
public sealed class LongOutageSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-away-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_count_each_update_once_however_long_a_node_was_away()
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, "run", "long-away", "--report", Path.Combine(_home, "run"), "--json");
        Assert.True(result.ExitCode == 0, result.ToString());
    }
}
