using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>None of these applications calls AddFaults. Each names the transport in its HOCON.</summary>
[Collection("one cluster at a time")]
public sealed class HostedMembershipSpec
{
    private const string Remote = """
        akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = remote }
        akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0, transport-class = "ActorDist.Faults.TestedTransport, ActorDist.Faults" }
        """;

    [Fact]
    public async Task Should_grow_partition_and_shrink_a_cluster_without_Akka_Hosting()
    {
        await using var cluster = await TestedCluster.StartAsync(1, (services, node) =>
            services.AddSingleton(_ => ActorSystem.Create("app", Member(node))));
        Assert.Equal(TestedNode.AddressOf("app", cluster.First), cluster.First.Address);
        var waiting = await Assert.ThrowsAsync<TimeoutException>(() => cluster.WaitUntilUpAsync(TimeSpan.Zero));
        Assert.Contains("n1 is waiting for n1", waiting.Message, StringComparison.Ordinal);

        await cluster.AddNodeAsync();
        await cluster.WaitUntilUpAsync();
        Assert.All(cluster.Nodes, node => Assert.Equal([MemberStatus.Up, MemberStatus.Up], MembersOf(node)));

        await cluster.PartitionAsync("n2");
        await Eventually.HoldsAsync(() => cluster.Lost > 0);
        await cluster.HealAsync();

        // Without a failure detector, only a graceful leave changes n2's status.
        await cluster.StopAsync("n2");
        await Eventually.HoldsAsync(() => MembersOf(cluster.First).Count(status => status == MemberStatus.Up) == 1);
        await Assert.ThrowsAsync<InvalidOperationException>(() => cluster.StopAsync("n2"));

        cluster.KeepFiles = true;
        await cluster.DisposeAsync();
        cluster.KeepFiles = false;
        Assert.True(Directory.Exists(cluster.First.Folder));
    }

    [Fact]
    [FullTier]
    public async Task Should_start_and_recover_nodes_whose_start_up_waits_for_each_other()
    {
        await using var cluster = await TestedCluster.StartAsync(2, (services, node) => services.AddAkka("app", akka => akka
            .WithActorRefProvider(ProviderSelection.Cluster.Instance)
            .AddHocon(Member(node), HoconAddMode.Prepend)
            .WithActors((system, _) => Eventually.HoldsAsync(() => Akka.Cluster.Cluster.Get(system).SelfMember.Status == MemberStatus.Up))));
        await cluster.StopAsync("n2");
        await cluster.KillAsync("n1");

        await cluster.RecoverAsync();
        await cluster.WaitUntilUpAsync();
        Assert.Equal([MemberStatus.Up, MemberStatus.Up], MembersOf(cluster.First));
    }

    [Fact]
    public async Task Should_reject_a_second_transport_that_would_bypass_the_faults()
    {
        const string Second = """
            akka.remote.enabled-transports = ["akka.remote.dot-netty.tcp", "second"]
            second { transport-class = "Akka.Remote.Transport.TestTransport, Akka.Remote", local-address = "test://app@localhost:1" }
            second { registry-key = second, scheme-identifier = test, applied-adapters = [] }
            """;
        var error = await Assert.ThrowsAnyAsync<Exception>(() => TestedCluster.StartAsync(1, (services, node) =>
            services.AddSingleton(_ => ActorSystem.Create("app", $"{Remote}\n{Second}\nakka.remote.dot-netty.tcp.port = {node.Port}"))));
        Assert.Contains("second.transport-class is", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_fault_transport_delivers_messages_outside_a_tested_cluster()
    {
        using var one = ActorSystem.Create("one", Remote);
        using var other = (ExtendedActorSystem)ActorSystem.Create("other", Remote);
        var guardian = await one.ActorSelection($"{other.Provider.DefaultAddress}/user").ResolveOne(Eventually.Patience);
        Assert.Equal(other.Provider.DefaultAddress, guardian.Path.Address);
    }

    private static MemberStatus[] MembersOf(TestedNode node) =>
        [.. Akka.Cluster.Cluster.Get(((HostedNode)node).System).State.Members.Select(member => member.Status)];

    private static string Member(TestedNode node) => $$"""
        {{Remote}}
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp.port = {{node.Port}}
        akka.coordinated-shutdown.default-phase-timeout = 50s
        akka.cluster {
          seed-nodes = ["{{TestedNode.AddressOf("app", node.Cluster.First)}}"]
          min-nr-of-members = 2
          gossip-interval = 100ms
          leader-actions-interval = 100ms
          seed-node-timeout = 1s
          failure-detector.acceptable-heartbeat-pause = 10m
        }
        """;
}
