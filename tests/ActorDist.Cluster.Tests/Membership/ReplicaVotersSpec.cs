using System.Collections.Immutable;
using System.Reflection;
using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Cluster;
using Akka.Util;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;
using Member = Akka.Cluster.Member;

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

    [Theory]
    [InlineData(MemberStatus.Up, true)]
    [InlineData(MemberStatus.Joining, true)]
    [InlineData(MemberStatus.WeaklyUp, true)]
    [InlineData(MemberStatus.Exiting, true)]
    [InlineData(MemberStatus.Down, false)]
    public async Task The_other_members_stop_if_the_replica_may_count_on_its_own_side(MemberStatus lastSeen, bool stop)
    {
        var replicas = await StartAsync("");
        var strategy = Activator.CreateInstance(Resolver("KeepMajority"), "")!;
        foreach (var other in Others)
            Call("Add", MemberOf(other, MemberStatus.Up));
        Call("AddUnreachable", MemberOf(Replica, lastSeen));
        var tick = Resolver("SplitBrainResolverBase+Tick").GetField("Instance")!.GetValue(null)!;

        Assert.Equal(stop, ResolverVoters.Receive(strategy, replicas, DownsOthers, tick));

        bool DownsOthers(object message) => ((ImmutableHashSet<UniqueAddress>)Call("NodesToDown", argument: null)!).IsSupersetOf(Others);

        object? Call(string method, object? argument) => strategy.GetType().GetMethod(method)!.Invoke(strategy, [argument]);
    }

    private static Type Resolver(string name) => Type.GetType($"Akka.Cluster.SBR.{name}, Akka.Cluster", throwOnError: true)!;

    private static object MemberOf(UniqueAddress address, MemberStatus status) => typeof(Member)
        .GetMethods(BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public)
        .Single(method => method.Name is "Create" && method.GetParameters().Length == 5)
        .Invoke(null, [address, 1, status, ImmutableHashSet<string>.Empty, AppVersion.Zero])!;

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
