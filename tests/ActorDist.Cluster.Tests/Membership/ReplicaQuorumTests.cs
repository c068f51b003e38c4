using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Xunit;
using UniqueAddress = Akka.Cluster.UniqueAddress;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ReplicaQuorumTests
{
    /// <summary>Every partition of the members 1 to 7. The replicas 8 and 9 are not members.</summary>
    [Theory]
    [InlineData("1", "1")]
    [InlineData("123", "123")]
    [InlineData("1234", "1234")]
    [InlineData("12389", "12389")]
    [InlineData("123", "145")]
    [InlineData("1234", "123567")]
    public void The_side_with_the_replica_majority_has_most_voters(string old, string next)
    {
        UniqueAddress[] members = [.. "1234567".Select(digit => new UniqueAddress(new Address("akka.tcp", "s", "localhost", digit), digit))];
        var quorum = new ReplicaQuorum(
            Configuration.Joint(1, old.Select(Replica), next.Select(Replica)),
            members.ToDictionary(member => member, member => Replica((char)member.Uid).Id));
        for (var mask = 0; mask < 1 << members.Length; mask++)
        {
            var side = members.Where((_, index) => (mask >> index & 1) != 0).ToHashSet();
            var digits = side.Select(member => (char)member.Uid).ToHashSet();
            var hasMajority = 2 * old.Count(digits.Contains) > old.Length && 2 * next.Count(digits.Contains) > next.Length;
            var voters = quorum.Voters(members, side.Contains);

            Assert.Equal((hasMajority, digits.IsSupersetOf(old + next)), (quorum.IsMajority(side), quorum.IsAll(side)));
            Assert.Equal(voters, quorum.Voters(members, member => !side.Contains(member)));
            Assert.True(!hasMajority || 2 * voters.Count(side.Contains) > voters.Count);
        }
    }

    private static Member Replica(char digit) => new(new ReplicaId(0, digit), $"n{digit}");
}
