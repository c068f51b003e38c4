using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>Replicated objects of nodes that were away for longer than it is remembered what was pruned meanwhile.</summary>
[FullTier]
public sealed class LongOutageSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-away-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_count_once_whoever_was_away_and_for_how_long()
    {
        var result = await Script.RunAsync("scripts/lab.sh", _home, "run", "long-away", "--report", Path.Combine(_home, "run"), "--json");
        Assert.True(result.ExitCode == 0, result.ToString());
    }
}
