using ActorDist.Faults;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;

namespace Shop;

/// <summary>The shop's start-up code. AddFaults is the only line added for the tests.</summary>
public static class ShopHosting
{
    private const string FastFailover = """
        split-brain-resolver.stable-after = 1s
        # A busy minority can notice a partition seconds late. Its cash desk must stop before the next one starts.
        down-removal-margin = 5s
        failure-detector.acceptable-heartbeat-pause = 1s
        sharding.distributed-data.majority-min-cap = 2
        """;

    public static AkkaConfigurationBuilder AddShop(this AkkaConfigurationBuilder akka, ShopOptions options) => akka
        .AddHocon(
            $$"""
            akka {
              loglevel = WARNING
              cluster {
                {{(options.GoesOnAlone ? "downing-provider-class = \"Akka.Cluster.AutoDowning, Akka.Cluster\", auto-down-unreachable-after = 1s" : "")}}
                {{(options.DefaultTimeouts ? "" : FastFailover)}}
              }
              persistence {
                snapshot-store.plugin = "akka.persistence.no-snapshot-store"
                journal.plugin = "akka.persistence.journal.sql"
                journal.sql {
                  class = "Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql"
                  connection-string = "Data Source={{options.Database}}"
                  provider-name = SQLite.MS
                }
              }
            }
            """,
            HoconAddMode.Prepend)
        .WithRemoting("127.0.0.1", options.Port)
        .WithClustering(new ClusterOptions { SeedNodes = options.Seed.Split(',') })
        .AddFaults()
        .WithShardRegion<Visits>(
            "visits",
            page => options.ForgetsVisits ? Props.Create(() => new Visits()) : Props.Create(() => new SavedVisits(page)),
            HashCodeMessageExtractor.Create(10, message => message switch { Visits.Visit visit => visit.Page, Visits.Read read => read.Page, _ => "" }),
            new ShardOptions { StateStoreMode = StateStoreMode.DData })
        .WithSingleton<CashDesk>("cash-desk", Props.Create(() => new CashDesk()))
        .WithActors((system, registry) => registry.Register<GuestBook>(
            system.ActorOf(Props.Create(() => new GuestBook($"guest-book-{options.Port}", options.ThanksFirst)), "guest-book")));
}
