using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence.Sql;
using Akka.Remote.Hosting;

namespace Carts;

public static class CartHosting
{
    private const int Shards = 30;

    private const string Downing = """
        # After a pause, a node's failure detector can react 5 s late. If the resolver decides sooner, both sides of a partition stay.
        akka.cluster.split-brain-resolver.stable-after = 10s
        # A removed node may not hear of its removal. It then serves its shards until its own detector and resolver have stopped it.
        akka.cluster.down-removal-margin = 20s
        """;

    public static AkkaConfigurationBuilder WithCarts(this AkkaConfigurationBuilder akka, string journal, Mistake mistake)
    {
        akka.WithCustomSerializer("carts", [typeof(ICartMessage)], system => new CartSerializer(system, mistake))
            .WithRemoting("127.0.0.1", 4053)
            .WithClustering(new ClusterOptions
            {
                SeedNodes = ["akka.tcp://carts@127.0.0.1:4053"],
                SplitBrainResolver = new KeepMajorityOption(),
            });

        akka.AddHocon(Downing, HoconAddMode.Prepend);

        if (mistake == Mistake.SplitBrain)
        {
            const string AutoDown = "downing-provider-class = \"\", auto-down-unreachable-after = 3s";
            akka.AddHocon($"akka.cluster {{ {AutoDown} }}", HoconAddMode.Prepend);
        }

        if (mistake != Mistake.InMemoryJournal)
            akka.AddHocon(SqlSettings(journal), HoconAddMode.Prepend).AddHocon(SqlPersistence.DefaultConfiguration, HoconAddMode.Append);

        if (mistake == Mistake.LocalWrite)
            return akka.WithActors((system, registry) => registry.Register<Cart>(system.ActorOf<ReplicatedCarts>("carts")));

        return akka.WithShardRegion<Cart>(
            "cart",
            id => Props.Create(() => new Cart(id, mistake)),
            mistake == Mistake.UnstableShardId ? new UnstableExtractor() : HashCodeMessageExtractor.Create(Shards, CartIdOf),
            new ShardOptions { StateStoreMode = StateStoreMode.DData });
    }

    private static string? CartIdOf(object message) => (message as ICartCommand)?.CartId;

    private static string SqlSettings(string connection) => $$"""
        akka.persistence {
          journal.plugin = akka.persistence.journal.sql
          journal.sql { connection-string = "{{connection}}", provider-name = SQLite.MS }
          snapshot-store.plugin = akka.persistence.snapshot-store.sql
          snapshot-store.sql { connection-string = "{{connection}}", provider-name = SQLite.MS }
        }
        """;

    private sealed class UnstableExtractor : IMessageExtractor
    {
        public string? EntityId(object message) => CartIdOf(message);

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => ShardId(CartIdOf(message)!);

        public string ShardId(string entityId, object? messageHint = null) => $"{(uint)entityId.GetHashCode() % Shards}";
    }
}
