using System.Globalization;
using Xunit;
using static ActorDist.Cluster.Tests.Storage.StorageCalls;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>Kills a real writing process, and checks that every acknowledged record survives.</summary>
public sealed class StorageCrashSpec : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    private string Path => _directory["storage"];

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Should_hold_every_acknowledged_record_after_a_kill()
    {
        var acknowledged = new List<int>();
        var random = new Random(1);
        for (var round = 0; round < 4; round++)
        {
            acknowledged.AddRange(await WriteAndKill(first: acknowledged.Count * 2, writers: 16, atLeast: random.Next(200, 3000)));
            AssertHolds(acknowledged);
        }
        Assert.True(acknowledged.Count >= 800, $"only {acknowledged.Count} records were acknowledged");
    }

    /// <summary>A journal file holds 1,023 commits of one writer, and is then written to RocksDB.</summary>
    [Theory]
    [FullTier]
    [InlineData(1024)]
    [InlineData(2047)]
    [InlineData(3300)]
    public async Task Acknowledged_records_survive_a_kill_during_a_switch_of_journal_files(int records) =>
        AssertHolds(await WriteAndKill(first: 0, writers: 1, atLeast: records));

    [Fact]
    [FullTier]
    public async Task Should_sync_before_it_acknowledges()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/strace"), "strace is not installed");
        var trace = _directory["trace"];
        var acknowledged = await WriteAndKill(first: 0, writers: 1, atLeast: 200, trace);
        Assert.True(
            SpinWait.SpinUntil(() => File.ReadAllText(trace).Contains("killed by SIGKILL", StringComparison.Ordinal), Deadline), "strace did not end with the process.");
        var syncs = File.ReadLines(trace).Count(line => line.Contains("sync(", StringComparison.Ordinal));
        Assert.True(syncs >= acknowledged.Count, $"{acknowledged.Count} records were acknowledged one by one after {syncs} syncs");
    }

    private async Task<List<int>> WriteAndKill(int first, int writers, int atLeast, string? syncTrace = null)
    {
        using var deadline = new CancellationTokenSource(Deadline);
        using var host = StorageHost.Start(Path, first, writers, syncTrace);
        var acknowledged = new List<int>();
        try
        {
            while (await host.StandardOutput.ReadLineAsync(deadline.Token) is { } line)
            {
                acknowledged.Add(int.Parse(line, CultureInfo.InvariantCulture));
                if (acknowledged.Count == atLeast)
                    host.Kill(entireProcessTree: true);
            }
        }
        finally
        {
            host.Kill(entireProcessTree: true);
            await host.WaitForExitAsync(CancellationToken.None);
        }
        Assert.True(acknowledged.Count >= atLeast, $"the host ended after {acknowledged.Count} records");
        return acknowledged;
    }

    private void AssertHolds(List<int> acknowledged)
    {
        using var storage = Open(Path);
        var family = storage.OpenColumnFamily(StorageHost.Family);
        Assert.All(acknowledged, number => Assert.Equal(StorageHost.Value(number), family.Get(StorageHost.Key(number))));
    }
}
