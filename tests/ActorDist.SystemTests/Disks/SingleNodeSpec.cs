using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A cluster with one replica, so no peer can tell that its disk has lost data.</summary>
[FullTier]
public sealed class SingleNodeSpec() : ClusterTest(RealCluster.Of(1))
{
    [Fact]
    public async Task Should_refuse_to_start_without_its_logs_and_start_once_they_are_back()
    {
        var node = Home.Nodes[0];
        await node.KillAsync(Cancellation);
        await StartAsync();
        var client = node.Client;
        for (var i = 0; i < 20; i++)
            Assert.True((await client.QuorumPutAsync($"logged/{i}", $"v{i}", new(), context: null, Cancellation)).IsDone);
        await node.KillAsync(Cancellation);

        var (storage, away) = (Path.Combine(node.DataFolder, "storage"), Directory.CreateDirectory(Path.Combine(Home.Folder, "away")).FullName);
        foreach (var log in Directory.GetFiles(storage, "*.log").Concat(Directory.GetFiles(storage, "*.journal")))
            File.Move(log, Path.Combine(away, Path.GetFileName(log)));
        var ended = await Assert.ThrowsAsync<ClusterException>(StartAsync);
        Assert.Contains("changes that were on disk: a log file was deleted", ended.Message, StringComparison.Ordinal);

        foreach (var log in Directory.GetFiles(away))
            File.Move(log, Path.Combine(storage, Path.GetFileName(log)));
        await StartAsync();
        for (var i = 0; i < 20; i++)
            Assert.Equal([$"v{i}"], (await client.QuorumGetAsync($"logged/{i}", new(), Cancellation)).Values);
    }

    private Task StartAsync() => Cluster.Control.StartAsync("n1", new Progress<string>(), Cancellation);
}
