using ActorDist.NodeVerification.Workloads;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class ClientRandomSpec
{
    private const int Nodes = 5;
    private readonly ManualTime _time = new();

    [Fact]
    public void A_client_that_avoids_slow_nodes_reaches_the_majority_far_more_often_during_a_partition()
    {
        Assert.InRange(Ask(new ClientRandom(1, isWary: false, _time), cutOff: 2).Count(node => node >= 2), 1, 40);
        Assert.InRange(Ask(new ClientRandom(1, isWary: true, _time), cutOff: 2).Count(node => node >= 2), 100, 300);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(Nodes)]
    public void A_client_uses_all_nodes_again_after_a_partition_heals(int cutOff)
    {
        var chance = new ClientRandom(1, isWary: true, _time);
        Ask(chance, cutOff);
        Assert.Equal(Nodes, Ask(chance, cutOff: 0).Distinct().Count());
    }

    /// <summary>The nodes that the client picks within half a minute, if the first nodes are slow to answer.</summary>
    private List<int> Ask(ClientRandom chance, int cutOff)
    {
        List<int> asked = [];
        for (var began = _time.GetTimestamp(); _time.GetElapsedTime(began) < TimeSpan.FromSeconds(30);)
        {
            asked.Add(chance.NextNode(Nodes));
            _time.Advance(TimeSpan.FromSeconds(asked[^1] < cutOff ? 4 : 0.1));
        }

        return asked;
    }
}
