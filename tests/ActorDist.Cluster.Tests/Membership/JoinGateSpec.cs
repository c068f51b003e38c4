using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Consensus.Returning;
using Akka.Actor;
using Xunit;
using static ActorDist.Cluster.Registers.Rejoining.RejoiningProtocol;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class JoinGateSpec
{
    [Fact]
    public async Task A_node_that_has_just_joined_a_serving_cluster_names_its_members_before_it_knows_the_replicas()
    {
        using var system = ActorSystem.Create("gate", $$"""
            akka { loglevel = OFF, actor.provider = cluster, coordinated-shutdown.run-by-actor-system-terminate = off }
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster.downing-provider-class = "{{typeof(MonotonicDowningProvider).AssemblyQualifiedName}}"
            """);
        var cluster = Akka.Cluster.Cluster.Get(system);
        var (gate, peer) = (new JoinGate(cluster, new NodeDirectory()), cluster.SelfAddress.WithPort(1));
        var standing = new Standing(new Member(new ReplicaId(0, 1), "n1"), "test", Configuration.None);
        var here = new Here(new Whereabouts(standing, IsMember: true, HasMajority: false, Follows: null), WantsAnswer: false);
        gate.Hear(peer, here with { MustReach = [peer] }, now: 0);

        cluster.Join(cluster.SelfAddress);
        await Eventually.HoldsAsync(() => cluster.State.Members.Count == 1);

        Assert.Equal([cluster.SelfAddress], gate.WithMembers(here, now: 100).MustReach);
        Assert.Empty(gate.WithMembers(here, now: Rejoining.Fresh + 1).MustReach);
    }
}
