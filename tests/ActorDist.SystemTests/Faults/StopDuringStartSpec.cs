using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>A real process, because the order of its signal handlers decides the outcome.</summary>
[FullTier]
public sealed class StopDuringStartSpec() : ClusterTest(RealCluster.Of(1))
{
    [Theory]
    [InlineData("Remoting started")]
    [InlineData("Started up successfully")]
    [InlineData("Command palette txn")]
    public async Task SIGTERM_during_the_start_is_an_ordinary_stop(string logLine)
    {
        var node = Cluster.Nodes[0];
        await node.KillAsync(Cancellation);
        await File.WriteAllTextAsync(node.ConsoleLog, "", Cancellation);
        node.Start(Home.Spec, Home.Spec.Seeds());
        await Eventually.HoldsAsync(() => node.LogTail(100).Any(line => line.Contains(logLine, StringComparison.Ordinal)));

        await node.StopAsync(ClusterControl.LeaveTimeout, Cancellation);

        Assert.Equal(0, node.ExitCode);
        Assert.EndsWith("it left the cluster", node.LogTail(1)[0], StringComparison.Ordinal);
    }
}
