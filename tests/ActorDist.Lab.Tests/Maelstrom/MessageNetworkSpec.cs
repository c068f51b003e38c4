using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;
using Xunit;

namespace ActorDist.Lab.Tests.Maelstrom;

public sealed class MessageNetworkSpec
{
    private const long Ms = 1_000_000;

    [Fact]
    public void Only_messages_between_nodes_are_delayed()
    {
        var network = new MessageNetwork(new Latency(10, LatencyShape.Constant), new SeededRandom(1, 0));
        network.Send(Of("n1", "n2"), 0);
        network.Send(Of("n1", "lin-kv"), 0);
        network.Send(Of("c1", "n1"), 0);

        Assert.Equal("c1", network.Take(0)?.Message.Source);
        Assert.Null(network.Take((10 * Ms) - 1));
        Assert.Equal(10 * Ms, network.NextAt);
        Assert.Equal(["n2", "lin-kv"], [network.Take(10 * Ms)!.Value.Message.Destination, network.Take(10 * Ms)!.Value.Message.Destination]);
        Assert.Null(network.NextAt);
    }

    [Fact]
    public void A_broken_link_loses_the_messages_in_flight_and_a_healed_one_loses_none()
    {
        var network = new MessageNetwork(new Latency(1, LatencyShape.Constant), new SeededRandom(1, 0));
        network.Send(Of("n1", "n2"), 0);
        network.Send(Of("n2", "n1"), 0);
        network.Cut("n1", "n2");

        Assert.Equal([true, false], [network.Take(Ms)!.Value.IsLost, network.Take(Ms)!.Value.IsLost]);
        network.Heal();
        network.Send(Of("n1", "n2"), 0);
        Assert.False(network.Take(Ms)!.Value.IsLost);
    }

    [Fact]
    public void Random_loss_never_affects_the_messages_of_clients()
    {
        var network = new MessageNetwork(new Latency(0, LatencyShape.Constant), new SeededRandom(1, 0)) { LossPerMille = 500 };
        for (var i = 0; i < 1000; i++)
        {
            network.Send(Of("n1", "n2"), 0);
            network.Send(Of("n1", "c2"), 0);
        }

        var arrived = Enumerable.Range(0, 2000).Select(_ => network.Take(0)!.Value).ToArray();
        Assert.DoesNotContain(arrived, each => each.IsLost && each.Message.IsOfClient);
        Assert.InRange(arrived.Count(each => each.IsLost), 400, 600);
    }

    [Theory]
    [InlineData(LatencyShape.Constant, 20, 20)]
    [InlineData(LatencyShape.Uniform, 0, 40)]
    [InlineData(LatencyShape.Exponential, 0, 400)]
    public void Should_draw_latencies_around_their_mean(object shape, double least, double most)
    {
        var (latency, random) = (new Latency(20, (LatencyShape)shape), new SeededRandom(3, 0));
        double[] drawn = [.. Enumerable.Range(0, 10_000).Select(_ => latency.Draw(random) / (double)Ms)];

        Assert.InRange(drawn.Average(), 19, 21);
        Assert.InRange(drawn.Min(), least, most);
        Assert.InRange(drawn.Max(), least, most);
    }

    /// <summary>The neighbours of each node, as Maelstrom draws them.</summary>
    [Theory]
    [InlineData("line", 3, "b | a c | b")]
    [InlineData("grid", 5, "b d | a c e | b | a e | b d")]
    [InlineData("tree", 6, "b c | a d e | a f | b | b | c")]
    [InlineData("tree3", 5, "b c d | a e | a | a | b")]
    [InlineData("total", 3, "b c | a c | a b")]
    [InlineData("line", 1, "")]
    [InlineData("grid", 1, "")]
    public void Should_suggest_neighbours(string topology, int count, string expected)
    {
        string[] nodes = [.. Enumerable.Range(0, count).Select(node => $"{(char)('a' + node)}")];
        var neighbours = Topology.Of(topology, nodes);

        Assert.Equal(expected, string.Join(" | ", nodes.Select(node => string.Join(' ', neighbours[node].Order(StringComparer.Ordinal)))));
    }

    private static Message Of(string from, string to) => new(from, to, new JsonObject { ["type"] = "any" });
}
