using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Monitoring;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tracing;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>One node with CRDTs in this process, with its own data directory.</summary>
internal sealed class CrdtNode : IAsyncDisposable
{
    public const int MaxKeys = DurableKeys.Few + 100;

    private static readonly CrdtSettings Settings = new(TimeSpan.FromSeconds(5), MaxState: 16 * 1024) { MaxKeys = MaxKeys };

    private readonly DataDirectory _directory;
    private readonly NodeStorage _storage;
    private readonly IHost _host;

    private CrdtNode(DataDirectory directory, NodeStorage storage, IHost host) => (_directory, _storage, _host) = (directory, storage, host);

    public string Name => _directory.Identity.Name;

    public ICrdts Crdts => _host.Services.GetRequiredService<ICrdts>();

    public IDocuments Documents => _host.Services.GetRequiredService<IDocuments>();

    public CrdtCatalogue Catalogue => _host.Services.GetRequiredService<CrdtCatalogue>();

    public NodeClock Clock => _host.Services.GetRequiredService<NodeClock>();

    public NodeEventLog Log => _host.Services.GetRequiredService<NodeEventLog>();

    public Address Address => AkkaCluster.Get(System).SelfAddress;

    public GossipPace Pace => GossipPace.Get(System);

    public IInternalActorRef Replicator => (IInternalActorRef)Akka.DistributedData.DistributedData.Get(System).Replicator;

    private ActorSystem System => _host.Services.GetRequiredService<ActorSystem>();

    /// <summary>Starts a node that has not joined yet. It gossips at the given interval, and sends deltas five times as often.</summary>
    public static async Task<CrdtNode> StartAsync(string name, string data, string gossip, CancellationToken cancel)
    {
        var directory = DataDirectory.Open(data, name);
        var storage = NodeStorage.Open(directory.StoragePath, new NodeStorageOptions(), _ => { });
        var builder = new HostBuilder().ConfigureServices(services => services
            .AddSingleton(new NodeClock())
            .AddEvents(directory.Identity, EventSettings.Usual)
            .AddCrdts(Settings)
            .AddDocuments()
            .AddAkka("crdts", (akka, _) => akka
                .AddHocon($$"""
                    akka.loglevel = OFF
                    akka.stdout-loglevel = OFF
                    akka.cluster.run-coordinated-shutdown-when-down = off
                    akka.cluster.gossip-interval = 200ms
                    akka.cluster.leader-actions-interval = 200ms
                    akka.cluster.periodic-tasks-initial-delay = 100ms
                    akka.cluster.distributed-data {
                      gossip-interval = {{gossip}}
                      use-dispatcher = akka.cluster.distributed-data.paced-dispatcher
                      paced-dispatcher.mailbox-type = "ActorDist.Cluster.Crdts.Replication.PacedGossipMailbox, ActorDist.Cluster"
                      notify-subscribers-interval = 50ms
                      pruning-interval = 300ms
                      max-pruning-dissemination = 1s
                      durable.keys = ["crdt/*"]
                      durable.store-actor-class = "ActorDist.Cluster.Storage.DurableDataStore, ActorDist.Cluster"
                    }
                    """, HoconAddMode.Prepend)
                .ConfigureLoggers(loggers => loggers.ClearLoggers())
                .WithRemoting("127.0.0.1", 0)
                .WithClustering(new ClusterOptions { Roles = [NodeDirectory.RoleOf(name)] })
                .AddHocon(TestProfile.NoResolver, HoconAddMode.Prepend)
                .AddNodeStorage(storage)
                .WithCustomSerializer("events", [typeof(EventProtocol.IEventMessage)], system => new EventsSerializer(system))
                .WithActors((system, _, parts) =>
                {
                    SystemTraces.Get(system).Recorder = parts.GetService<NodeEventLog>().Traces;
                    system.ActorOf(EventSource.Props(parts.GetService<NodeEventLog>()), EventSource.Name);
                })
                .AddCrdts()
                .AddDocuments()));
        var node = new CrdtNode(directory, storage, builder.Build());
        await node._host.StartAsync(cancel);
        return node;
    }

    /// <summary>Joins the cluster of the seed, or bootstraps a new cluster if the seed is null.</summary>
    public Task JoinAsync(Address? seed, CancellationToken cancel) => AkkaCluster.Get(System).JoinAsync(seed ?? Address, cancel);

    /// <summary>How many members it sees Up.</summary>
    public int Members => AkkaCluster.Get(System).State.Members.Count(member => member.Status == Akka.Cluster.MemberStatus.Up);

    /// <summary>The kinds of the retained events about a CRDT.</summary>
    public IReadOnlyList<string> EventsOf(string subject)
    {
        var log = _host.Services.GetRequiredService<NodeEventLog>();
        var events = new NodeEvent[EventSettings.Usual.Kept];
        return [.. events.Take(log.Read(after: 0, events)).Where(one => string.Equals(one.Subject, subject, StringComparison.Ordinal)).Select(one => one.Kind.Name())];
    }

    /// <summary>Stops the replicator and waits until it has terminated. The node stays a member.</summary>
    public async Task StopReplicatorAsync(TimeSpan patience) => Assert.True(
        await Akka.DistributedData.DistributedData.Get(System).Replicator.GracefulStop(patience), "The replicator has not ended.");

    /// <summary>Leaves the cluster; returns when the others have removed it.</summary>
    public Task LeaveAsync(CancellationToken cancel) => AkkaCluster.Get(System).LeaveAsync(cancel);

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        _storage.Dispose();
        _directory.Dispose();
    }
}
