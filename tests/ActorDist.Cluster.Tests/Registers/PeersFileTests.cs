using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class PeersFileTests
{
    [Fact]
    public void An_address_that_could_not_be_saved_is_used_and_saved_later()
    {
        using var folder = new TemporaryDirectory();
        var self = Address.Parse("akka.tcp://actordist@127.0.0.1:1");
        var peer = self.WithPort(2);
        KeyValuePair<ReplicaId, Address>[] nodes = [new(ReplicaId.From(1), peer)];
        var file = PeersFile.Load(folder["missing"]);
        Assert.ThrowsAny<IOException>(() => file.Note(nodes, _ => true));
        Assert.Equal([peer], file.Of(self));

        Directory.CreateDirectory(folder["missing"]);
        file.Note(nodes, _ => true);

        Assert.Equal([peer], PeersFile.Load(folder["missing"]).Of(self));
    }
}
