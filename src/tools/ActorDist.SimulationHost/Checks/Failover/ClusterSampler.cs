using System.Collections.Immutable;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.Simulation.Networking;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Reads the machines, links and actor trees directly, so it sends no messages and sees both sides of a partition.</summary>
internal sealed class ClusterSampler(IReadOnlyList<SimulatedNode> nodes)
{
    private static readonly (string Name, string CountSetting)[] Regions =
        [("request", "actordist.requests.shards"), ("converger", "actordist.autoscale.convergence.shards")];

    private Configuration _replicas = Configuration.None;

    /// <summary>All shards that should run. Empty until a node has started.</summary>
    public IReadOnlyList<string> Shards { get; private set; } = [];

    public ClusterSample Take(double now)
    {
        // A node that is shutting down, or whose disk is full, is not expected to serve or to vote.
        var running = nodes.Where(node => node is { Services: not null, Machine: { IsPaused: false, Disk.Fillers: 0 } });
        var samples = running.Select(node => Read(node) with { Fellows = FellowsOf(node, running) }).ToList();
        var stalled = nodes.Where(node => node.Services is not null || node.Machine.IsPaused).Except(running)
            .Select(node => (node.Name, node.Runs));
        var broken =
            from sender in nodes
            from receiver in nodes
            where sender != receiver
            let link = Network.Between(sender.Machine, receiver.Machine)
            where link is not { IsUp: true, Shaper: null } || link.Delay > TimeSpan.FromSeconds(MajorityAnswersRule.LatencySeconds)
            select (sender.Name, receiver.Name);
        string[][] replicaSets = _replicas.Epoch == 0 ? [] : [Disks(_replicas.Old), Disks(_replicas.New)];
        var memberPorts = running.SelectMany(MemberPorts).ToHashSet();
        var members = nodes.Where(node => memberPorts.Contains(node.Spec.Port)).Select(node => node.Name);
        return new ClusterSample(now, samples, broken.ToHashSet(), replicaSets) { Stalled = [.. stalled], Members = [.. members] };
    }

    /// <summary>Includes a process that is between two actor systems.</summary>
    public List<RunningProcess> Processes() =>
        [.. nodes.Where(node => node.Machine.IsRunning).Select(node => new RunningProcess(node.Name, node.Starts, node.Runs, SeenUp(node)))];

    private static ImmutableSortedSet<Akka.Cluster.Member> MembersOf(SimulatedNode node) =>
        node.Services is { } services ? Akka.Cluster.Cluster.Get(services.GetRequiredService<ActorSystem>()).State.Members : [];

    private static List<string> FellowsOf(SimulatedNode node, IEnumerable<SimulatedNode> running)
    {
        var members = MembersOf(node).Select(member => member.UniqueAddress);
        return [.. running.IntersectBy(members, AddressOf).Select(fellow => fellow.Name)];

        static Akka.Cluster.UniqueAddress AddressOf(SimulatedNode other) =>
            Akka.Cluster.Cluster.Get(other.Services!.GetRequiredService<ActorSystem>()).SelfUniqueAddress;
    }

    private static IEnumerable<int?> MemberPorts(SimulatedNode node) => MembersOf(node).Select(member => member.Address.Port);

    private List<string> SeenUp(SimulatedNode observer)
    {
        var ports = MembersOf(observer).Where(member => member.Status is Akka.Cluster.MemberStatus.Up)
            .Select(member => member.Address.Port);
        return [.. nodes.IntersectBy(ports, node => node.Spec.Port).Select(node => node.Name)];
    }

    private static string[] Disks(IEnumerable<Member> replicas) => [.. replicas.Select(replica => replica.Id.ToString())];

    private static ActorRefWithCell? Region(ExtendedActorSystem system, string name) =>
        system.SystemGuardian.GetChild(["sharding", name]) as ActorRefWithCell;

    /// <summary>A node without a cloud has no converger region.</summary>
    private static IEnumerable<string> ExpectedShards(ExtendedActorSystem system) =>
        from region in Regions
        where region.Name is "request" || Region(system, region.Name) is not null
        from shard in Enumerable.Range(0, system.Settings.Config.GetInt(region.CountSetting))
        select $"{region.Name}/{shard}";

    /// <summary>The shard actors that exist, whatever the coordinator believes.</summary>
    private static IEnumerable<string> RunningShards(ExtendedActorSystem system) =>
        from region in Regions
        from shard in Region(system, region.Name)?.Children ?? []
        select $"{region.Name}/{shard.Path.Name}";

    private NodeSample Read(SimulatedNode node)
    {
        var services = node.Services!;
        var system = (ExtendedActorSystem)services.GetRequiredService<ActorSystem>();
        if (Shards.Count == 0)
            Shards = [.. ExpectedShards(system)];
        if (services.GetRequiredService<ReplicaEngine>().Replica?.Configuration is { } stored && stored.Epoch > _replicas.Epoch)
            _replicas = stored;

        var disk = services.GetRequiredService<EngineOptions>().Self.ToString();
        return new NodeSample(node.Name, node.Runs, disk, RunningShards(system).ToHashSet(StringComparer.Ordinal));
    }
}
