using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.DistributedData;
using Akka.Hosting;
using Akka.Remote.Hosting;

namespace PlainAkka;

public static class NodeSetup
{
    public const string SystemName = "plain";

    private const int Shards = 30;

    private const string Hocon = """
        # With Akka's default of 20 s, the shards of a killed node return after about 45 s.
        akka.cluster.split-brain-resolver.stable-after = 5s
        akka.log-dead-letters = off
        """;

    /// <summary>Configures one node. Every node hosts shards. The first three are the seeds and the quorum store's replicas.</summary>
    public static AkkaConfigurationBuilder WithNode(this AkkaConfigurationBuilder akka, int node, int[] ports)
    {
        var addresses = ports.Take(3).Select(port => $"akka.tcp://{SystemName}@127.0.0.1:{port}").ToArray();
        var replicas = addresses.Select(address => ActorPath.Parse($"{address}/user/replica")).ToArray();

        return akka
            .AddHocon(Hocon, HoconAddMode.Prepend)
            .WithCustomSerializer("plain", MessageSerializer.Types, system => new MessageSerializer(system))
            .WithRemoting("127.0.0.1", ports[node - 1])
            .WithClustering(new ClusterOptions { SeedNodes = addresses, SplitBrainResolver = new KeepMajorityOption() })
            .WithActors((system, registry) =>
            {
                system.ActorOf(Props.Create<ClusterListener>(), "listener");
                registry.Register<ServerCounter>(system.ActorOf(ServerCounter.Props(DistributedData.Get(system).Replicator), "servers"));
                registry.Register<Replica>(system.ActorOf(Replica.Props($"n{node}", replicas), "replica"));
            })
            .WithShardRegion<RequestEntity>(
                "request",
                (_, registry) => id => RequestEntity.Props(id, registry.Get<ServerCounter>(), registry.Get<Replica>()),
                HashCodeMessageExtractor.Create(Shards, message => (message as ScaleUp)?.Id),
                new ShardOptions { StateStoreMode = StateStoreMode.DData, HandOffStopMessage = new StopEntity() });
    }
}
