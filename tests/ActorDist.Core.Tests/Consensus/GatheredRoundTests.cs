using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>When the next round of a busy register waits for the clients that the last one has answered.</summary>
public sealed class GatheredRoundTests
{
    private const long GatherFor = 2;

    private readonly TestCluster _cluster = new(customize: (_, options) => options with { GatherFor = GatherFor });

    [Theory]
    [InlineData(3)]
    [InlineData(8)]
    [InlineData(32)]
    public void ClientsThatAskAgainAtOnce_ShareOneRound(int clients)
    {
        Assert.Equal(0, AskAgainAndAgain(clients, rounds: 10));

        Assert.Equal(1 + 10, Count<RegisterProtocol.Accept>());
        Assert.Equal($"{1 + (10 * clients)}", _cluster.Value(2));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void FewClients_NeverWait(int clients)
    {
        AskAgainAndAgain(clients, rounds: 5);

        Assert.Equal(0, Increment(1));
    }

    [Fact]
    public void OneWhoComesAlone_WaitsNoLongerThanIsSet_AndStillTakesOneRound()
    {
        AskAgainAndAgain(clients: 4, rounds: 1);
        _cluster.Sent.Clear();

        Assert.Equal(GatherFor, Increment(1));

        Assert.Equal((0, 1), (Count<RegisterProtocol.Prepare>(), Count<RegisterProtocol.Accept>()));
    }

    [Fact]
    public void WhereNobodyComes_TheRegisterComesToRest()
    {
        AskAgainAndAgain(clients: 4, rounds: 1);
        var began = _cluster.Now;

        _cluster.RunUntil(() => !_cluster[1].Replica.Rounds.Any());

        Assert.Equal(GatherFor, _cluster.Now - began);
    }

    [Fact]
    public void ClientsThatDoNotAskAgain_AreSeldomWaitedFor()
    {
        var waits = Enumerable.Range(0, 100).Sum(_ => Increment(4) + Increment(1)) / GatherFor;

        Assert.InRange(waits, 2, 10);
    }

    [Fact]
    public void OneMissAmongMany_DoesNotEndTheWaiting()
    {
        AskAgainAndAgain(clients: 4, rounds: 5);
        Assert.Equal(GatherFor, Increment(3));
        _cluster.Sent.Clear();

        Increment(3);

        Assert.Equal(1, Count<RegisterProtocol.Accept>());
    }

    [Fact]
    public void AFullRound_DoesNotWait()
    {
        var limit = _cluster[1].Options.MaxBatch;

        Assert.Equal(0, Increment(1 + (2 * limit)));
    }

    /// <summary>So many ask at once, and not again.</summary>
    private long Increment(int clients) => Ask(clients, clients);

    /// <summary>The first of them has a round for himself before the others are there.</summary>
    private long AskAgainAndAgain(int clients, int rounds) => Ask(clients, 1 + (rounds * clients));

    /// <returns>The milliseconds until all increments are answered; messages take none.</returns>
    private long Ask(int clients, int increments)
    {
        var began = _cluster.Now;
        Queue<Func<Outcome?>> underWay = [];
        for (var asked = 0; asked < increments || underWay.Count > 0;)
        {
            for (; asked < increments && underWay.Count < clients; asked++)
                underWay.Enqueue(_cluster.Begin(1, RegisterCommand.Increment(1)));
            var answer = underWay.Dequeue();
            _cluster.RunUntil(() => answer() is not null);
            Assert.Equal(OutcomeKind.Done, answer()!.Value.Kind);
        }

        return _cluster.Now - began;
    }

    private int Count<T>() => _cluster.Sent.Count(envelope => envelope.Message is T && envelope.To == Id(2));
}
