using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using Akka.Actor;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class NodeDirectorySpec : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private readonly List<ActorSystem> _systems = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var system in _systems)
            await system.Terminate();
    }

    /// <summary>An announcement can be lost on a connection to the peer's previous process.</summary>
    [Fact]
    public async Task A_lost_announcement_is_resent()
    {
        var (speaker, listener) = (Start("n1"), Start("n2"));
        var said = new NodeDirectory();
        speaker.ActorOf(NodeDirectory.Keeper.Props(said), NodeDirectory.Keeper.Name);
        var cluster = Akka.Cluster.Cluster.Get(speaker);
        await cluster.JoinAsync(cluster.SelfAddress, Cancel);
        await Akka.Cluster.Cluster.Get(listener).JoinAsync(cluster.SelfAddress, Cancel);
        var heardByNobody = new TaskCompletionSource();
        var nobody = listener.ActorOf(Props.Create(() => new Deaf(heardByNobody)), NodeDirectory.Keeper.Name);
        NodeDirectory.Announce(speaker, new NodeDescription("n1", cluster.SelfAddress.ToString(), "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3", "disk", 1));
        await heardByNobody.Task.WaitAsync(Patience, Cancel);
        Assert.True(await nobody.GracefulStop(Patience));

        var heard = new NodeDirectory();
        await Eventually.HoldsAsync(() => TryKeep(listener, heard), "the name of an actor that has ended is free again");

        await Eventually.HoldsAsync(() => heard.Nodes.Any(node => node.Name is "n1"), "n2 hears of n1");
    }

    [Fact]
    public async Task A_node_with_an_incompatible_protocol_version_is_excluded_with_a_reason()
    {
        var (system, directory) = (Start("n1"), new NodeDirectory());
        var keeper = system.ActorOf(NodeDirectory.Keeper.Props(directory), NodeDirectory.Keeper.Name);
        var self = new NodeDescription("n1", Akka.Cluster.Cluster.Get(system).SelfAddress.ToString(), "", "", "", "disk", 1);
        keeper.Tell(self);
        var newer = self with { Name = "n2", Address = "akka.tcp://directory@127.0.0.1:1", NewestWire = self.NewestWire + 2 };
        keeper.Tell(newer with { OldestWire = self.NewestWire + 1 });
        keeper.Tell(newer with { Name = "n3", Address = "akka.tcp://directory@127.0.0.1:2" });
        await Eventually.HoldsAsync(() => directory.Nodes.Any(node => node.Name is "n3"));
        Assert.DoesNotContain(directory.Nodes, node => node.Name is "n2");
        Assert.Equal("n2 runs a version that is too new for n1: upgrade n1", self.Refusal(newer with { OldestWire = self.NewestWire + 1 }));
        Assert.EndsWith("upgrade n1", (newer with { OldestWire = self.NewestWire + 1 }).Refusal(self), StringComparison.Ordinal);
    }

    /// <summary>Akka cannot remove the copy while another member is unreachable.</summary>
    [Fact]
    [FullTier]
    public async Task Peers_address_the_original_again_after_a_copy_of_its_disk_has_exited()
    {
        var directory = new NodeDirectory();
        var keeper = Start("n2").ActorOf(NodeDirectory.Keeper.Props(directory), NodeDirectory.Keeper.Name);
        var original = new NodeDescription("n1", "akka.tcp://directory@127.0.0.1:1", "", "", "", $"{Guid.NewGuid():N}", 1);
        var copy = original with { Address = "akka.tcp://directory@127.0.0.1:2", Incarnation = 2 };
        keeper.Tell(copy);
        await Eventually.HoldsAsync(() => Addressed() == copy, "the copy is addressed");

        await Eventually.HoldsAsync(
            () =>
            {
                keeper.Tell(original);
                return Addressed() == original;
            },
            "the original is addressed");

        NodeDescription? Addressed() => ReplicaNodes.ByDisk(directory.Nodes).Values.SingleOrDefault();
    }

    /// <summary>Stands in for the peer's previous process, and drops its messages.</summary>
    private sealed class Deaf : ReceiveActor
    {
        public Deaf(TaskCompletionSource heard) => Receive<NodeDescription>(_ => heard.TrySetResult());
    }

    private ActorSystem Start(string name)
    {
        var system = ActorSystem.Create("directory", ConfigurationFactory.ParseString(
            $$"""
            akka.actor.provider = cluster
            {{TestProfile.NoResolver}}
            akka.loglevel = WARNING
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster.roles = ["{{NodeDirectory.RoleOf(name)}}"]
            akka.actor.serializers.membership = "{{typeof(MembershipSerializer).AssemblyQualifiedName}}"
            akka.actor.serialization-bindings { "{{typeof(NodeDirectory.IMessage).AssemblyQualifiedName}}" = membership }
            """));
        _systems.Add(system);
        return system;
    }

    /// <summary>Can fail at first, because an actor's watchers learn of its termination before its parent frees its name.</summary>
    private static bool TryKeep(ActorSystem system, NodeDirectory directory)
    {
        try
        {
            system.ActorOf(NodeDirectory.Keeper.Props(directory), NodeDirectory.Keeper.Name);
            return true;
        }
        catch (InvalidActorNameException)
        {
            return false;
        }
    }
}
