using ActorDist.Cluster.Remoting;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class IdentifiedPeersSpec
{
    private static readonly Config Settings = """
        akka.actor.provider = remote
        akka.loglevel = OFF
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
        """;

    [Fact]
    public void The_bindings_to_the_internal_endpoints_of_Akka_Remote_are_valid() => Assert.Null(AkkaBindings.RemoteEndpoints.CheckAkka());

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_peer_is_known_from_the_outbound_handshake_until_its_shutdown_or_quarantine(bool shutsDown)
    {
        using var caller = (ExtendedActorSystem)ActorSystem.Create("test", Settings);
        using var callee = (ExtendedActorSystem)ActorSystem.Create("test", Settings);
        var (ofCaller, ofCallee, address) = (IdentifiedPeers.Start(caller), IdentifiedPeers.Start(callee), callee.Provider.DefaultAddress);
        Assert.False(ofCaller.Contains(address));

        await caller.ActorSelection($"{address}/user").ResolveOne(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);

        Assert.True(ofCaller.Contains(address.WithProtocol("tcp")));
        Assert.False(ofCallee.Contains(caller.Provider.DefaultAddress));
        if (shutsDown)
            await callee.Terminate();
        else
            ((IRemoteActorRefProvider)caller.Provider).Quarantine(address, AddressUidExtension.Uid(callee));
        await Eventually.HoldsAsync(() =>
        {
            // If the notice of the shutdown is lost, the endpoint lives until its next attempt fails.
            if (shutsDown)
                caller.ActorSelection($"{address}/user").Tell("heartbeat");
            return !ofCaller.Contains(address);
        });
    }
}
