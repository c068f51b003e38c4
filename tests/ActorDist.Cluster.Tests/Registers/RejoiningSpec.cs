using ActorDist.Cluster.Registers.Rejoining;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>Nodes of one cluster that came up in two memberships.</summary>
public sealed class RejoiningSpec
{
    /// <summary>Where it asked to be let in and then began for itself, the others take it for one of them and tell it who they are.</summary>
    [Fact]
    public async Task Who_is_apart_gives_way_though_the_others_take_it_for_a_member()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var nodes = await RegisterNodes.StartAsync(3, cancel);
        await nodes.StopAsync("n3");
        var apart = await nodes.StartApartAsync("n3", cancel);
        using var told = new Timer(_ => Array.ForEach(["n1", "n2"], name => apart.Hear(nodes[name])), null, TimeSpan.Zero, TimeSpan.FromMilliseconds(100));
        Assert.Contains(
            "is in the cluster that has a majority of the replicas, and this node is in another", await apart.StartsAgain.WaitAsync(TimeSpan.FromSeconds(30), cancel), StringComparison.Ordinal);
    }

    [Fact]
    [FullTier]
    public async Task A_restarted_node_joins_a_peer_that_does_not_answer_the_rejoining_protocol()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var nodes = await RegisterNodes.StartAsync(2, cancel);
        var (older, stopped) = (nodes["n1"], nodes["n2"].Address);
        await Eventually.HoldsAsync(() => nodes["n2"].Part<PeersFile>().Of(stopped).Contains(older.Address));
        var protocol = await older.Part<ActorSystem>().ActorSelection($"/user/{RejoiningActor.Name}").ResolveOne(Eventually.Patience, cancel);
        Assert.True(await protocol.GracefulStop(Eventually.Patience));
        await nodes.StopAsync("n2");

        var restarted = await nodes.StartApartAsync("n2", cancel, seed: stopped).WaitAsync(Eventually.Patience, cancel);

        await Eventually.HoldsAsync(() => restarted.Knows("n1"));
    }
}
