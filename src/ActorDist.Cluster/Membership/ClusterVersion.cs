using ActorDist.Cluster.Storage;
using Akka.Actor;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// The gate for new stored formats: the oldest version that a node of this cluster may run, now or later. A bootstrap or the operator
/// raises it. It only grows, so each node adopts the highest <see cref="NodeDescription.OldestWire"/> of a member, without consensus.
/// </summary>
internal sealed class ClusterVersion(ActorSystem system) : IExtension
{
    /// <summary>The version of this release.</summary>
    public const int Newest = SyncedSequenceFile.NewestClusterVersion;

    /// <summary>The version of the last release. Its formats need no gate, and a node with an earlier one is refused.</summary>
    public const int Oldest = SyncedSequenceFile.OldestClusterVersion;

    /// <summary>From this version on, every node takes a group's ledger as evidence of a scaling request that has no record yet.</summary>
    public const int EarlyAnswers = 12;

    private volatile NodeStorage? _storage;

    /// <summary>It stays <see cref="Oldest"/> in an embedded cluster, which has no operator to finalize it.</summary>
    public int Current => _storage?.ClusterVersion ?? Oldest;

    public static ClusterVersion Get(ActorSystem system) => system.WithExtension<ClusterVersion, Provider>();

    /// <summary>
    /// Whether to adopt a member's version. That cannot be undone, so every node must support it, and it must not come from another
    /// cluster's disk. A new disk belongs to no cluster yet, so it goes by the other nodes.
    /// </summary>
    public static bool MayAdopt(NodeDescription member, string ownClusterId, IEnumerable<NodeDescription> nodes)
    {
        return Matches(ownClusterId) && nodes.All(Agrees);

        bool Agrees(NodeDescription node)
        {
            if (node.NewestWire < member.OldestWire)
                return false;
            return ownClusterId is not "" || Matches(node.ClusterId);
        }

        bool Matches(string id) => id is "" || member.ClusterId is "" || string.Equals(member.ClusterId, id, StringComparison.Ordinal);
    }

    /// <summary>Whether this node may write the formats that a version introduced.</summary>
    public bool Allows(int version) => Current >= version;

    /// <summary>Called before the node joins.</summary>
    public void StoreIn(INodeStorage storage) => _storage = storage as NodeStorage;

    /// <summary>Durably raises the version, and tells the other members. Returns whether it was raised.</summary>
    public bool Raise(int version)
    {
        if (version > Newest || Allows(version))
            return false;
        if (_storage?.RaiseClusterVersion(version) != true)
            return false;

        system.EventStream.Publish(new Raised());
        return true;
    }

    internal sealed record Raised : INoSerializationVerificationNeeded;

    private sealed class Provider : ExtensionIdProvider<ClusterVersion>
    {
        public override ClusterVersion CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
