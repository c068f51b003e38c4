using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Hosting;

/// <summary>Each test ends a node of its own. They are in the shared node's collection only to run alone.</summary>
[Collection(typeof(OnRunningNode))]
public sealed class ShutdownCauseSpec
{
    private const string Downed = "it was downed";

    [Fact]
    public async Task A_crash_of_the_cluster_daemon_ends_the_node_with_that_exception()
    {
        var (exitCode, log) = await EndAsync(system => system.ActorSelection("/system/cluster/core/daemon").Tell(Kill.Instance));

        Assert.Equal(1, exitCode);
        Assert.Contains("cluster daemon crashed with ActorKilledException", log, StringComparison.Ordinal);
        Assert.DoesNotContain(Downed, log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_terminated_actor_system_ends_the_node_as_a_failure()
    {
        var (exitCode, log) = await EndAsync(system => _ = system.Terminate());

        Assert.Equal(1, exitCode);
        Assert.Contains("neither stopped nor downed", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_is_downed_by_a_command_exits_and_says_so()
    {
        var (exitCode, log) = await EndAsync(system =>
        {
            var cluster = Akka.Cluster.Cluster.Get(system);
            Management.Membership.Downing.Down(cluster, cluster.SelfAddress);
        });

        Assert.Equal(byte.MaxValue, unchecked((byte)exitCode));
        Assert.Contains(Downed, log, StringComparison.Ordinal);
    }

    private static async Task<(int ExitCode, string Log)> EndAsync(Action<ActorSystem> end)
    {
        await using var node = new RunningNode();
        await node.InitializeAsync();
        try
        {
            end(node.Services.GetRequiredService<ActorSystem>());
            var exitCode = await node.ExitCode.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
            return (exitCode, string.Concat(Directory.GetFiles(node.LogFolder).Select(File.ReadAllText)));
        }
        finally
        {
            // Akka.Hosting sets the exit code of the test process.
            Environment.ExitCode = 0;
        }
    }
}
