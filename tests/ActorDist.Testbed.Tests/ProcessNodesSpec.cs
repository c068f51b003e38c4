using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Runs ActorDist.Testbed.Probe, whose start-up waits for three members.</summary>
[FullTier]
[Collection("one cluster at a time")]
public sealed class ProcessNodesSpec : IDisposable
{
    private static readonly string Probe = Path.Combine(
        AppContext.BaseDirectory, "../../ActorDist.Testbed.Probe", new DirectoryInfo(AppContext.BaseDirectory).Name, "ActorDist.Testbed.Probe.dll");

    private readonly TemporaryDirectory _logs = new();

    public void Dispose() => _logs.Dispose();

    [Fact]
    public async Task Should_start_grow_pause_and_stop_a_cluster_and_keep_its_logs()
    {
        await using var cluster = await StartAsync(node => node.Name is "n4" ? ["--HoconOnly=true"] : []);
        Assert.Equal("n4", (await cluster.AddNodeAsync()).Name);
        await cluster.WaitUntilUpAsync();
        await Eventually.HoldsAsync(async () => await cluster.ProblemsAsync() is []);

        await cluster.PauseAsync("n2");
        Assert.Contains("n2: The node is paused, or does not answer.", await cluster.ProblemsAsync(), StringComparer.Ordinal);
        var waiting = await Assert.ThrowsAsync<TimeoutException>(() => cluster.WaitUntilUpAsync(TimeSpan.Zero));
        Assert.Contains("n2 is paused", waiting.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<InvalidOperationException>(() => cluster.StopAsync("n2"));
        await cluster.ResumeAsync("n2");

        await cluster.StopAsync("n3");
        Assert.False(cluster["n3"].IsThere);
        await cluster.WaitUntilUpAsync();
        await Eventually.HoldsAsync(async () =>
        {
            await cluster.IsolateAsync("n4");
            return cluster["n4"].Lost > 0;
        });

        await cluster.DisposeAsync();
        Assert.False(Directory.Exists(cluster.First.Folder));
        var log = await File.ReadAllTextAsync(((ProcessNode)cluster["n3"]).LogFile);
        Assert.Contains("hello from appsettings.json", log, StringComparison.Ordinal);
        Assert.Contains("[Leaving]", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_report_the_node_that_failed_while_another_waited_for_it()
    {
        TestedCluster? cluster = null;
        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync(node =>
        {
            cluster = node.Cluster;
            return node.Name is "n2" ? ["--Probe:Seed=nowhere"] : [];
        }));

        Assert.StartsWith("n2 ended with exit code", error.Message, StringComparison.Ordinal);
        Assert.Contains(nameof(UriFormatException), error.Message, StringComparison.Ordinal);
        Assert.All(cluster!.Nodes, node => Assert.False(node.IsThere));
    }

    private Task<TestedCluster> StartAsync(Func<ProcessNode, IEnumerable<string>> arguments) =>
        TestedCluster.StartProcessesAsync(3, new ProcessOptions(Path.GetRelativePath(".", Probe))
        {
            Arguments = arguments,
            Environment = (node, variables) =>
            {
                variables["Probe__Port"] = $"{node.Port}";
                variables["Probe__Seed"] = node.Cluster.First.Address ?? TestedNode.AddressOf("probe", node);
            },
            LogFolder = _logs.Path,
        });
}
