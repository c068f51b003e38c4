using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence.Sql;
using Akka.Remote.Hosting;
using Akka.Remote.Transport.DotNetty;

namespace ActorDist.SqlPeer;

/// <summary>Cluster.Sharding with mutual TLS, and a journal in PostgreSQL.</summary>
internal static class NodeSetup
{
    public const string SystemName = "peer";

    private const int Nodes = 3;
    private const int Shards = 30;

    public static AkkaConfigurationBuilder WithNode(this AkkaConfigurationBuilder akka, PeerSettings settings) => akka
        .AddHocon(Hocon(settings), HoconAddMode.Prepend)
        .AddHocon(SqlPersistence.DefaultConfiguration, HoconAddMode.Append)
        .AddSetup(MutualTls(settings))
        .WithCustomSerializer(SystemName, MessageSerializer.Types, system => new MessageSerializer(system))
        .WithRemoting("127.0.0.1", settings.RemotePort)
        .WithClustering(new ClusterOptions
        {
            SeedNodes = [$"akka.ssl.tcp://{SystemName}@127.0.0.1:{settings.SeedPort}"],

            // Otherwise the first node would get all shards.
            MinimumNumberOfMembers = Nodes,
        })
        .WithShardRegion<ScalingGroup>(
            "group",
            name => Props.Create(() => new ScalingGroup(name)),
            HashCodeMessageExtractor.Create(Shards, message => (message as IGroupCommand)?.Group),
            new ShardOptions { StateStoreMode = StateStoreMode.DData, ShouldPassivateIdleEntities = false });

    private static string Hocon(PeerSettings settings) => $$"""
        akka.loglevel = WARNING
        akka.remote.dot-netty.tcp.enable-ssl = on
        # As in an ActorDist node: batching would add its delay to every hop.
        akka.remote.dot-netty.tcp.batching.enabled = off

        # The benchmark pauses the nodes while it measures another system.
        akka.cluster.failure-detector.acceptable-heartbeat-pause = 1h
        akka.remote.transport-failure-detector.acceptable-heartbeat-pause = 1h
        akka.remote.watch-failure-detector.acceptable-heartbeat-pause = 1h

        akka.persistence {
          snapshot-store.plugin = "akka.persistence.no-snapshot-store"
          journal.plugin = "akka.persistence.journal.sql"
          journal.auto-start-journals = ["akka.persistence.journal.sql"]
          journal.sql {
            provider-name = "PostgreSQL.15"
            connection-string = "{{settings.ConnectionString}};Max Auto Prepare=50;No Reset On Close=true"
          }
        }
        """;

    private static DotNettySslSetup MutualTls(PeerSettings settings) => new(
        settings.Certificate,
        suppressValidation: false,
        requireMutualAuthentication: true,
        (certificate, _, _, _, _) => certificate is not null && IsSignedBy(settings.Authority, certificate));

    private static bool IsSignedBy(X509Certificate2 authority, X509Certificate2 certificate)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(authority);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        return chain.Build(certificate);
    }
}
