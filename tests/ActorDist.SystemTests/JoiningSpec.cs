using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A cluster whose leader moves nobody up, so that a node stays joining.</summary>
public sealed class JoiningSpec : IAsyncLifetime
{
    private const int Downed = 255;
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-joining-").FullName);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => await new ClusterControl(_home).StartAllAsync(
        ClusterSpec.Of(1, "lab", freePorts: true, ["akka.cluster.leader-actions-interval=1h"]), new Progress<string>(), Cancellation);

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }

    [Fact]
    public async Task Should_end_a_node_that_is_left_alone_while_it_joins()
    {
        new ClusterControl(_home).Place("n2");
        var (member, joining) = (_home.Node("n1"), _home.Node("n2"));
        joining.Start(_home.Spec, [member.Spec]);
        await Eventually.HoldsAsync(async () => (await joining.Client.MembersAsync(Cancellation)).Members is { Count: 2 } both && both.Any(one => !one.IsUp));

        await member.PauseAsync(Cancellation);

        await Eventually.HoldsAsync(() => joining.State == NodeState.Ended);
        Assert.Equal(Downed, joining.ExitCode);
    }
}
