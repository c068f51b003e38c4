using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using Xunit;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>
/// When the stores other than the registers allow the old replicas to leave. n1 leaves, n4 joins, and n9 is not a replica.
/// </summary>
public sealed class StoreHandOverTests
{
    private const long Epoch = 6;
    private const long Patience = 1000;

    private readonly StoreHandOver _handOver = new(
        Configuration.Joint(Epoch, Members(1, 2, 3), Members(2, 3, 4)), Patience);

    private readonly HashSet<int> _reachable = [1, 2, 3, 4, 9];
    private readonly HashSet<int> _silent = [];
    private long _now;

    [Fact]
    public void The_old_replicas_may_leave_after_every_node_has_adopted_the_change_and_handed_over()
    {
        Hear(followed: 5, round: 0, null, 1, 2, 3, 4);
        var step = Look();
        Assert.Equal([1, 2, 3, 4, 9], step.Behind.Select(Number).Order());
        Assert.Equal((0, false), (step.Round, step.IsDone));
        Assert.Equal("n1, n2, n3, n4, n9 to adopt the new replica set", step.WaitsFor);

        Hear(followed: 6, round: 0, null, 1, 2, 3, 4);
        Assert.Equal([9], Look().Behind.Select(Number));
        Hear(followed: 7, round: 0, null, 9);
        step = Look();
        Assert.Equal((1, false, 0), (step.Round, step.IsDone, step.Behind.Length));

        Hear(followed: 6, round: 1, null, 1, 2, 3, 9);
        Hear(followed: 6, round: 1, "quorum store takes over what n2 has", 4);
        Assert.Equal("n4: quorum store takes over what n2 has", Look().WaitsFor);
        Hear(followed: 6, round: 1, null, 4);
        step = Look();
        Assert.Equal((true, null), (step.IsDone, step.WaitsFor));
        Assert.Empty(step.PassedOver);
    }

    [Fact]
    public void AReplicaThatLeavesAndIsGone_IsNotWaitedFor()
    {
        _reachable.Remove(1);
        Hear(followed: 6, round: 1, null, 2, 3, 4, 9);
        Assert.True(Look().IsDone);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void AReplicaThatDoesNotAnswer_IsWaitedForAWhile(int silent)
    {
        _reachable.Remove(silent);
        _silent.Add(silent);
        Hear(followed: 6, round: 1, null, [.. _reachable]);
        Assert.Equal($"n{silent}, which cannot be reached. The change continues without it in 1 s", Look().WaitsFor);
        _now += Patience - 1;
        Assert.False(Look().IsDone);
        _now++;
        var step = Look();
        Assert.True(step.IsDone);
        Assert.Equal($"n{silent}", Assert.Single(step.PassedOver));
    }

    [Fact]
    public void A_node_that_appears_late_makes_all_nodes_repeat_the_handover()
    {
        // Before it adopted the change, it may have written to old replicas that had already handed over.
        _reachable.Remove(9);
        Hear(followed: 6, round: 0, null, 1, 2, 3, 4);
        Assert.Equal(1, Look().Round);
        _reachable.Add(9);
        Assert.Equal([9], Look().Behind.Select(Number));
        Hear(followed: 6, round: 1, null, 1, 2, 3, 4);
        Hear(followed: 6, round: 0, null, 9);
        var step = Look();
        Assert.Equal((2, false), (step.Round, step.IsDone));
        Hear(followed: 6, round: 2, null, 1, 2, 3, 4, 9);
        Assert.True(Look().IsDone);
    }

    [Fact]
    public void ANodeThatWasStartedAgain_HandsOverAgain()
    {
        Hear(followed: 6, round: 0, null, 1, 2, 3, 4, 9);
        Look();
        Hear(followed: 6, round: 1, null, 1, 2, 4, 9);
        Hear(followed: 6, round: 0, null, 3);
        Assert.Equal("n3", Look().WaitsFor);
    }

    private static Member[] Members(params int[] numbers) => [.. numbers.Select(number => new Member(Id(number), $"n{number}"))];

    private static ReplicaId Id(int number) => new(0, (ulong)number);

    private static int Number(ReplicaId id) => (int)id.Low;

    private HandOverStep Look() =>
        _handOver.Look(_now, _reachable.ToDictionary(Id, number => $"n{number}"), [.. _silent.Select(Id)]);

    private void Hear(long followed, long round, string? owed, params int[] nodes)
    {
        foreach (var node in nodes)
            _handOver.Hear(Id(node), new StoreReport(followed, round, owed));
    }
}
