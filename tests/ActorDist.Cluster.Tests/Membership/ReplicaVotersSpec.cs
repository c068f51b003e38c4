using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Cluster;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>A partition separates the only replica from two other members.</summary>
public sealed class ReplicaVotersSpec : IAsyncDisposable
{
    private static readonly UniqueAddress[] Others =
        [.. Enumerable.Range(1, 2).Select(number => new UniqueAddress(new Address("akka.tcp", "voters", "localhost", number), number))];

    private ActorSystem? _system;

    private UniqueAddress Replica => AkkaCluster.Get(_system).SelfUniqueAddress;

    public async ValueTask DisposeAsync() => await (_system?.Terminate() ?? Task.CompletedTask);

    [Theory]
    [InlineData("", 1)]
    [InlineData("downing-provider-class = \"\"", 1)]
    [InlineData("downing-provider-class = \"Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster\"", 3)]
    [InlineData("split-brain-resolver { active-strategy = static-quorum, static-quorum.quorum-size = 2 }", 3)]
    [InlineData("split-brain-resolver.keep-majority.role = web", 3)]
    public async Task All_members_vote_if_the_resolver_counts_members(string setting, int voters) =>
        Assert.Equal(voters, (await StartAsync(setting)).Voters([Replica, .. Others], Others.Contains).Count);

    private async Task<ReplicaMembership> StartAsync(string setting)
    {
        _system = ActorSystem.Create("voters", $$"""
            akka.actor.provider = cluster
            akka.loglevel = OFF
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster {
              downing-provider-class = "{{typeof(MonotonicDowningProvider).AssemblyQualifiedName}}"
              {{setting}}
            }
            """);
        var cluster = AkkaCluster.Get(_system);
        cluster.Join(cluster.SelfAddress);
        await Eventually.HoldsAsync(() => cluster.State.Members.Count == 1);
        var (disk, replicas) = (new ReplicaId(0, 1), ReplicaMembership.Get(_system));
        var node = new NodeDescription("n1", cluster.SelfAddress.ToString(), "", "", "", "", 1);
        replicas.Follow(new(() => Configuration.Stable(1, [new(disk, node.Name)]), new NodeDirectory(), _ => new() { [disk] = node }));
        return replicas;
    }
}
