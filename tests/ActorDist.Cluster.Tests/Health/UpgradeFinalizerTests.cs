using ActorDist.Cluster.Health;
using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Health;

public sealed class UpgradeFinalizerTests
{
    /// <summary>Each letter is a node. The replicas are a and b.</summary>
    [Theory]
    [InlineData("abc", "abc", "", null)]
    [InlineData("abc", "abc", "c", "an older version runs on c")]
    [InlineData("abc", "ab", "", "c cannot be reached")]
    [InlineData("ac", "ac", "", "b cannot be reached")]
    public void Every_member_and_replica_must_run_this_version(string members, string reachable, string older, string? expected)
    {
        var nodes = reachable.ToDictionary(name => new ReplicaId(0, name), name => new NodeDescription($"{name}", "", "", "", "", "", 1)
        {
            NewestWire = ClusterVersion.Newest - older.Count(name.Equals),
        });
        var replicas = Configuration.Stable(1, "ab".Select(name => new Member(new ReplicaId(0, name), $"{name}")));

        Assert.Equal(expected, UpgradeFinalizer.Obstacle(members.Select(name => $"{name}"), replicas, nodes)?.Split('.')[0]);
    }
}
