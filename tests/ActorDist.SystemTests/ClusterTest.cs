using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A test that begins on a healthy cluster of node processes.</summary>
public abstract class ClusterTest : IAsyncLifetime
{
    private readonly bool _ownsCluster;

    /// <summary>Uses a cluster that several tests share.</summary>
    protected ClusterTest(RealCluster shared) => Cluster = shared;

    /// <summary>Starts a new cluster for each test. <see cref="RealCluster.Of"/> describes one.</summary>
    private protected ClusterTest(ClusterSpec own) => (Cluster, _ownsCluster) = (new RealCluster(own), true);

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    protected RealCluster Cluster { get; }

    private protected ClusterHome Home => Cluster.Home;

    public virtual async ValueTask InitializeAsync() => await Cluster.ResetAsync(Cancellation);

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        var failed = TestContext.Current.TestState?.Result == TestResult.Failed;
        foreach (var node in failed ? Cluster.Nodes : [])
        {
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"--- {node.Name}: {node.State}, exit code {node.ExitCode}\n{string.Join('\n', node.LogTail(30))}");
        }

        // A failed test may have left the cluster in any state, so the next test gets a new one.
        if (failed || _ownsCluster)
            await Cluster.DisposeAsync();
    }
}
