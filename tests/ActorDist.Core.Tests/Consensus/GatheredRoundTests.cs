using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>A busy register may delay its next round, to batch the next requests of the clients that it has just answered.</summary>
public sealed class GatheredRoundTests
{
    private const long GatherFor = 2;

    private readonly TestCluster _cluster = new(customize: (_, options) => options with { GatherFor = GatherFor });

    [Theory]
    [InlineData(3)]
    [InlineData(8)]
    [InlineData(32)]
    public void Clients_that_resubmit_immediately_share_one_round(int clients)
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
    public void A_lone_request_waits_at_most_the_configured_delay_and_takes_one_round()
    {
        AskAgainAndAgain(clients: 4, rounds: 1);
        _cluster.Sent.Clear();

        Assert.Equal(GatherFor, Increment(1));

        Assert.Equal((0, 1), (Count<RegisterProtocol.Prepare>(), Count<RegisterProtocol.Accept>()));
    }

    [Fact]
    public void The_register_becomes_idle_if_no_follow_up_request_arrives()
    {
        AskAgainAndAgain(clients: 4, rounds: 1);
        var began = _cluster.Now;

        _cluster.RunUntil(() => !_cluster[1].Replica.Rounds.Any());

        Assert.Equal(GatherFor, _cluster.Now - began);
    }

    [Fact]
    public void A_round_seldom_waits_for_clients_that_do_not_resubmit()
    {
        var waits = Enumerable.Range(0, 100).Sum(_ => Increment(4) + Increment(1)) / GatherFor;

        Assert.InRange(waits, 2, 10);
    }

    [Fact]
    public void One_timeout_among_many_successful_waits_does_not_suspend_batching()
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

    /// <summary>That many clients submit one request each, at the same time.</summary>
    private long Increment(int clients) => Ask(clients, clients);

    /// <summary>The first request gets its own round, because the others have not arrived yet.</summary>
    private long AskAgainAndAgain(int clients, int rounds) => Ask(clients, 1 + (rounds * clients));

    /// <returns>The milliseconds until all increments are answered. Messages take no time.</returns>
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
