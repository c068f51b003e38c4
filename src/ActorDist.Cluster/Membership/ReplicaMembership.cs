using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>Provides the current <see cref="ReplicaQuorum"/>. It is an extension because Akka creates the downing provider.</summary>
internal sealed class ReplicaMembership(ActorSystem system) : IExtension
{
    private readonly bool _hasDefaultStrategy = HasDefaultStrategy(system);
    private volatile Source? _source;
    private volatile Snapshot? _last;

    /// <summary>Null if the node runs without registers, and so has no replica set.</summary>
    public ReplicaQuorum? Current
    {
        get
        {
            if (_source is not { } source)
                return null;
            var members = Akka.Cluster.Cluster.Get(system).State.Members;
            (object Members, Configuration Replicas, long Version) inputs = (members, source.Replicas(), source.Directory.Version);
            if (_last is { } last && last.Inputs == inputs)
                return last.Quorum;

            // Match disks to members by UID as well as address, because a node can return at the same address with another disk. Embedded
            // nodes announce no UID, so they match by address alone.
            var disks =
                from disk in source.ByDisk(source.Directory.Members)
                from member in members
                where member.Address.Equals(Address.Parse(disk.Value.Address))
                    && (disk.Value.Uid == 0 || disk.Value.Uid == member.UniqueAddress.Uid)
                select (member.UniqueAddress, disk.Key);
            var quorum = new ReplicaQuorum(inputs.Replicas, disks.ToDictionary());
            _last = new Snapshot(inputs, quorum);
            return quorum;
        }
    }

    /// <inheritdoc cref="NodeDescription.ClusterId"/>
    public string ClusterId => _source?.ClusterId?.Invoke() ?? "";

    /// <summary>Whether downing decisions count the <see cref="Outsiders"/>. All members must agree on this.</summary>
    public bool CountsOutsiders => _source?.CountsOutsiders == true;

    /// <summary>Whether <see cref="PartitionResolver"/> decides, which requires the default provider and strategy.</summary>
    public bool ResolvesPartitions => _hasDefaultStrategy && Akka.Cluster.Cluster.Get(system).DowningProvider is MonotonicDowningProvider;

    /// <summary>Null if another resolver counts members. With two rules, both sides could continue or stop.</summary>
    public ReplicaQuorum? ForDowning
    {
        get
        {
            var hasNoOtherResolver = ResolvesPartitions || Akka.Cluster.Cluster.Get(system).DowningProvider is NoDowning;
            return hasNoOtherResolver ? Current : null;
        }
    }

    public static bool HasDefaultStrategy(ActorSystem system) =>
        system.Settings.Config.GetString("akka.cluster.split-brain-resolver.active-strategy") is "keep-majority"
        && string.IsNullOrEmpty(system.Settings.Config.GetString("akka.cluster.split-brain-resolver.keep-majority.role"));

    /// <summary>Whether the downing provider, if there is one, never chooses the smaller side.</summary>
    public static bool KeepsMajority(ActorSystem system) => Akka.Cluster.Cluster.Get(system).DowningProvider switch
    {
        NoDowning => true,
        MonotonicDowningProvider or Akka.Cluster.SBR.SplitBrainResolverProvider => HasDefaultStrategy(system),
        _ => false,
    };

    public static ReplicaMembership Get(ActorSystem system) => system.WithExtension<ReplicaMembership, Provider>();

    /// <summary>The contacts that vote as replicas, although they are not members of this node's Akka cluster.</summary>
    public List<(ReplicaId Disk, Greeting Greeting)> Outsiders()
    {
        if (_source is not { } source)
            return [];

        var members = Akka.Cluster.Cluster.Get(system).State.Members;
        var outsiders =
            from contact in source.Directory.Contacts
            where contact.IsVoting && !members.Any(member => member.UniqueAddress.Uid == contact.Node.Uid)
            from disk in source.ByDisk([contact.Node]).Keys
            where source.Replicas().IndexOf(disk) >= 0
            select (disk, contact);
        return [.. outsiders];
    }

    /// <summary>Called when the registers start.</summary>
    public void Follow(Source source) => _source = source;

    /// <inheritdoc cref="ReplicaQuorum.Voters"/>
    public IReadOnlyList<UniqueAddress> Voters(IReadOnlyList<UniqueAddress> members, Func<UniqueAddress, bool> isOnThisSide) =>
        ForDowning?.Voters(members, isOnThisSide) ?? members;

    internal sealed record Source(
        Func<Configuration> Replicas,
        NodeDirectory Directory,
        Func<IEnumerable<NodeDescription>, Dictionary<ReplicaId, NodeDescription>> ByDisk,
        Func<string?>? ClusterId = null,
        bool CountsOutsiders = false);

    private sealed record Snapshot((object Members, Configuration Replicas, long Version) Inputs, ReplicaQuorum Quorum);

    private sealed class Provider : ExtensionIdProvider<ReplicaMembership>
    {
        public override ReplicaMembership CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
