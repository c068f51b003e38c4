using System.Diagnostics.Metrics;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using ActorDist.Management.Membership;
using ActorDist.Node.Capabilities;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Node.Telemetry;

/// <summary>Cluster metrics. They are computed on each scrape and cost nothing in between.</summary>
internal sealed class ClusterMetrics : IDisposable
{
    private readonly Meter _meter = new("ActorDist.Cluster");

    /// <summary>Creates the instruments.</summary>
    public ClusterMetrics(IServiceProvider services)
    {
        // Resolved lazily, because the actor system starts after the host is built.
        ActorSystem System() => services.GetRequiredService<ActorSystem>();
        ClusterEvent.CurrentClusterState State() => Akka.Cluster.Cluster.Get(System()).State;

        IEnumerable<Measurement<int>> Replicas(Func<ReplicaCount, int> value) => (services.GetService<IReplicaCensus>()?.Count() ?? [])
            .Select(count => new Measurement<int>(value(count), new KeyValuePair<string, object?>("actordist.store", count.Store)));

        void ShardGauge(string name, Func<RegionHealth, int?> value, string description) => _meter.CreateObservableGauge(
            $"actordist.shards.{name}",
            () => (services.GetService<ShardHealth>()?.Regions ?? []).Where(region => value(region) is not null)
                .Select(region => new Measurement<int>(value(region)!.Value, new KeyValuePair<string, object?>("actordist.region", region.Type))),
            unit: null,
            description);

        _meter.CreateObservableUpDownCounter(
            "actordist.cluster.members",
            () => State().Members.CountBy(member => member.Status).Select(status => new Measurement<int>(
                status.Value, new KeyValuePair<string, object?>("actordist.member.status", status.Key.ToString().ToLowerInvariant()))),
            "{member}",
            "Members by status, according to this node's gossip");
        _meter.CreateObservableUpDownCounter(
            "actordist.cluster.unreachable", () => State().Unreachable.Count, "{member}", "Members that some member cannot reach");
        _meter.CreateObservableGauge(
            "actordist.cluster.phi",
            () =>
            {
                var names = State().Members.ToDictionary(member => member.Address.ToString(), NodeDirectory.NameOf, StringComparer.Ordinal);
                return services.GetRequiredService<PhiReadings>().Read()
                    .Where(reading => reading.Phi is not null)
                    .Select(reading => new Measurement<double>(
                        reading.Phi!.Value,
                        new KeyValuePair<string, object?>("actordist.peer", names.GetValueOrDefault(reading.Address, reading.Address))));
            },
            "1",
            "This node's suspicion of each other member (phi accrual failure detector)");
        ShardGauge("hosted", region => region.Hosted, "Shards that run on this node");
        ShardGauge("unallocated", region => region.Unallocated, "Shards that no region runs. Absent while a region does not answer");
        ShardGauge("coordinator", region => region.HasCoordinator ? 1 : 0, "1 if the shard coordinator answers this node");
        _meter.CreateObservableGauge(
            "actordist.replicas.epoch",
            () => services.GetRequiredService<IReplicas>().View.Configuration.Epoch,
            "1",
            "Epoch of the replica set that this node knows");
        _meter.CreateObservableUpDownCounter(
            "actordist.replicas.expected", () => Replicas(count => count.Replicas), "{replica}", "Size of each store's replica set");
        _meter.CreateObservableUpDownCounter(
            "actordist.replicas.answering", () => Replicas(count => count.Answering), "{replica}",
                "Replicas of each store that this node can reach");
        _meter.CreateObservableGauge(
            "actordist.storage.full",
            () => services.GetService<INodeStorage>()?.Shortage is null ? 0 : 1,
            unit: null,
            "1 while the node rejects writes for lack of disk space");

        _meter.CreateObservableCounter(
            "actordist.node.returns",
            () => services.GetService<ProcessMemory>()?.Returns ?? 0,
            "{return}",
            "Restarts of the node within its process, after it was cut off or its disk was full or stalled");

        var (log, gathered) = (services.GetRequiredService<NodeEventLog>(), services.GetRequiredService<GatheredEvents>());
        _meter.CreateObservableCounter("actordist.events.recorded", () => log.Recorded, "{event}", "Events recorded at this node");
        _meter.CreateObservableCounter(
            "actordist.events.suppressed", () => log.Suppressed, "{event}", "Frequent events that sampling skipped");
        _meter.CreateObservableCounter(
            "actordist.events.lost", () => gathered.Lost, "{event}", "Events dropped for slow readers, counted when a reader disconnects");
        _meter.CreateObservableUpDownCounter(
            "actordist.events.readers", () => gathered.Readers, "{reader}", "Readers of events at this node");
    }

    /// <inheritdoc />
    public void Dispose() => _meter.Dispose();
}
