using System.Diagnostics;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Repair;
using ActorDist.Core.Quorum;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Tests.Consensus;
using ActorDist.Core.Tests.Quorum;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Tests;

/// <summary>A broken invariant stops the node. So a bug must trigger one, and bad input must not.</summary>
public sealed class InvariantTests
{
    private static readonly RegisterKey Key = new("register", "x");

    [Fact]
    public void LearningAnOlderState_Throws_AndStoresNothing()
    {
        var acceptor = NewAcceptor();
        acceptor.Accept(new Accept(Key, BallotOf(2), default, Ballot.None));

        Assert.Throws<UnreachableException>(() => acceptor.Learn(new PagedRegister(Key, BallotOf(1), default)));
        Assert.Equal(BallotOf(2), acceptor.Peek(Key).Accepted);
    }

    [Fact]
    public void WaitingForAReleasedCommit_Throws()
    {
        var held = new HeldOutputs<string>();
        held.Release(1, Assert.Fail);

        Assert.Throws<UnreachableException>(() => held.Add(1, "would never be sent"));
    }

    [Fact]
    public void LateAndRepeatedMessages_LeaveTheHighestAcceptedBallot()
    {
        var (random, acceptor, highest) = (new Random(1), NewAcceptor(), Ballot.None);
        for (var step = 0; step < 2000; step++)
        {
            var ballot = new Ballot(1 + (step / 4) + random.Next(4), new ReplicaId(0, (ulong)random.Next(1, 3)), random.Next(1, 3));
            var kind = random.Next(3);
            if (kind == 0)
                acceptor.Prepare(new Prepare(Key, ballot));
            else if (kind == 1 ? Accepts(ballot) : acceptor.Adopt(new PagedRegister(Key, ballot, default)))
                highest = Ballot.Max(highest, ballot);
            Assert.Equal(highest, acceptor.Peek(Key).Accepted);
        }

        bool Accepts(Ballot ballot) => acceptor.Accept(new Accept(Key, ballot, default, Ballot.None)).Message is Accepted;
    }

    [Theory]
    [InlineData(BucketMode.Siblings)]
    [InlineData(BucketMode.PlainVectorClock)]
    public void APutWithAnInventedContext_IsStored(BucketMode mode)
    {
        var random = new Random(1);
        for (var run = 0; run < 20; run++)
        {
            var cluster = new QuorumCluster(bucket: new BucketOptions { Mode = mode });
            for (var put = 0; put < 8; put++)
            {
                var origin = new Origin(QuorumCluster.Id(random.Next(1, 4)), (ulong)random.Next(4));
                var clock = VectorClock.Of(new Dot(origin, random.GetItems([1UL, 5UL, ulong.MaxValue - 1, ulong.MaxValue], 1)[0]));
                var context = ContextToken.Issue(QuorumCluster.Name, QuorumCluster.Key, mode, new CausalContext(clock, default));
                var node = random.Next(1, 4);

                Assert.Equal(OutcomeKind.Done, cluster.Put(node, $"v{put}", context).Kind);
                Assert.Contains($"v{put}", cluster.Held(node), StringComparer.Ordinal);
            }
        }
    }

    private static Acceptor NewAcceptor() => new(new MemoryStore(), new ChosenMarks(8), new RegisterDigest(4), new StateMachineSet());

    private static Ballot BallotOf(long counter) => new(counter, new ReplicaId(0, 1), 1);
}
