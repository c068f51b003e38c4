using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.DependencyInjection;
using Member = Akka.Cluster.Member;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>One start of a node. It is read directly, so the checks send no messages and see both sides of a partition.</summary>
internal sealed class Incarnation(SimulatedNode node, IServiceProvider services)
{
    private static readonly (string Name, string Count)[] Regions =
        [("request", "actordist.requests.shards"), ("converger", "actordist.autoscale.convergence.shards")];

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(services.GetRequiredService<ActorSystem>());
    private readonly ReplicaEngine _engine = services.GetRequiredService<ReplicaEngine>();
    private readonly HashSet<UniqueAddress> _met = [];

    public SimulatedNode Node => node;

    public string Name => node.Name;

    public int Start { get; } = node.Starts;

    public ReplicaId Disk { get; } = services.GetRequiredService<EngineOptions>().Self;

    public Configuration Replicas => _engine.Replica?.Configuration ?? Configuration.None;

    public bool IsAlive => node.Services == services;

    /// <summary>It has stopped serving after SIGTERM, but still answers heartbeats.</summary>
    public bool IsLeaving => !IsAlive && Start == node.Starts && node.Machine.IsRunning && !_cluster.IsTerminated;

    public bool IsDraining => IsLeaving && CoordinatedShutdown.Get(_cluster.System).ShutdownReason is null;

    public bool HasJoined => _met.Count > 0;

    public double? JoinedAt { get; set; }

    public Member Member => _cluster.SelfMember;

    public bool IsUp => Member.Status is MemberStatus.Up or MemberStatus.Leaving;

    public int MemberCount => _cluster.State.Members.Count(member => member.Status is MemberStatus.Up);

    /// <summary>The cluster has downed it, although it may not know that yet.</summary>
    public bool IsDowned { get; set; }

    /// <summary>The seconds for which recent faults have kept it out of the survivors.</summary>
    public double Excluded { get; set; }

    public double LastExcluded { get; set; }

    /// <summary>The seconds for which it has kept running although the failover rule requires it to stop.</summary>
    public double Overdue { get; set; }

    /// <summary>The part of <see cref="Overdue"/> that passed before it was Up.</summary>
    public double OverdueWhileJoining { get; set; }

    /// <summary>The seconds for which it has stayed Up although it knows that it is on the losing side.</summary>
    public double KnownLosingFor { get; set; }

    /// <summary>Its deadline for stopping starts no earlier than this: a peer's crash or return, or its own join.</summary>
    public double DeadlineStart { get; set; } = double.MinValue;

    /// <summary>A node without a cloud has no converger region.</summary>
    public IEnumerable<string> ExpectedShards =>
        from region in Regions
        where region.Name is "request" || Region(region.Name) is not null
        from shard in Enumerable.Range(0, _cluster.System.Settings.Config.GetInt(region.Count))
        select $"{region.Name}/{shard}";

    /// <summary>The shard actors that exist, whatever the coordinator believes.</summary>
    public IEnumerable<string> RunningShards =>
        Regions.SelectMany(region => Region(region.Name)?.Children ?? [], (region, shard) => $"{region.Name}/{shard.Path.Name}");

    public void NoteMembers() => _met.UnionWith(_cluster.State.Members.Select(member => member.UniqueAddress));

    public bool HasMet(Incarnation other) => _met.Contains(other._cluster.SelfUniqueAddress);

    /// <summary>Whether a majority of the members in its view no longer run. Joining members are not counted.</summary>
    public bool HasOutlivedMajority(IEnumerable<Incarnation> running)
    {
        var members = _cluster.State.Members.Where(member => member.Status is not (MemberStatus.Joining or MemberStatus.WeaklyUp)).ToList();
        return 2 * members.Count(member => !running.Any(other => other._cluster.SelfUniqueAddress.Equals(member.UniqueAddress))) > members.Count;
    }

    /// <summary>Only its own report counts. A peer's report says nothing about this node's link.</summary>
    public bool Suspects(Incarnation other) => GossipReachability.Of(_cluster)
        .Any(report => report.Observer.Equals(_cluster.SelfUniqueAddress) && report.Subject.Equals(other._cluster.SelfUniqueAddress));

    /// <summary>Whether its gossip reports these broken links and no others.</summary>
    public bool KnowsExactly(IEnumerable<(Incarnation From, Incarnation To)> links) => GossipReachability.Of(_cluster)
        .Select(report => (report.Observer, report.Subject)).ToHashSet()
        .SetEquals(links.Select(link => (link.From._cluster.SelfUniqueAddress, link.To._cluster.SelfUniqueAddress)));

    public bool HasDowned(Incarnation other) => HasMet(other) && !_cluster.State.Members.Any(member =>
        member.UniqueAddress.Equals(other._cluster.SelfUniqueAddress) && member.Status is not MemberStatus.Down);

    private ActorRefWithCell? Region(string name) => _cluster.System.SystemGuardian.GetChild(["sharding", name]) as ActorRefWithCell;
}
