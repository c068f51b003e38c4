using ActorDist.Cluster.Lifecycle;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using Akka.Actor;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>Runs the lifecycle of a node with an empty disk, in an actor system without stores.</summary>
internal static class EmptyLifecycle
{
    public static void Start(ActorSystem system, LifecycleOptions plan, PeerSearch? search, Action<Exception>? endNode = null)
    {
        var folder = Directory.CreateTempSubdirectory("actordist-lifecycle-");
        system.RegisterOnTermination(() => folder.Delete(recursive: true));
        var self = new Member(new ReplicaId(0, (ulong)Random.Shared.NextInt64()), "n1");
        var standing = new Standing(self, Cluster: null, Configuration.None);
        var peers = PeersFile.Load(folder.FullName);
        var reader = new NodeViewReader(new NodeDirectory(), peers, new PlainMembers(folder.FullName), () => standing);
        LifecycleHosting.Start(system, plan, search, reader, endNode ?? (_ => { }));
    }
}
