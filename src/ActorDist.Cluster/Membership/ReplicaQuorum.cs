using ActorDist.Core.Consensus;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Computes quorums over the replica set instead of Akka's membership. CRDT consistency levels and downing decisions use it, so their
/// majorities match those of the registers. A replica that is no longer a member counts as missing.
/// </summary>
/// <param name="replicas">The replica set.</param>
/// <param name="disks">The disks of the members that have introduced themselves.</param>
internal sealed class ReplicaQuorum(Configuration replicas, IReadOnlyDictionary<UniqueAddress, ReplicaId> disks)
{
    /// <summary>The members that are replicas.</summary>
    public IEnumerable<UniqueAddress> Members => disks.Keys.Where(member => replicas.IndexOf(disks[member]) >= 0);

    public Configuration Replicas => replicas;

    public bool KnowsDiskOf(Akka.Cluster.Member member) => disks.ContainsKey(member.UniqueAddress);

    /// <summary>
    /// Returns a member's replica ID. If a broken link prevents its announcement, assumes the replica with the same name.
    /// </summary>
    public ReplicaId LikelyDiskOf(Akka.Cluster.Member member) => disks.TryGetValue(member.UniqueAddress, out var disk)
        ? disk
        : replicas.Members.FirstOrDefault(replica => replica.Name.Equals(NodeDirectory.NameOf(member), StringComparison.Ordinal)).Id;

    /// <summary>Whether the members include a majority of the replica set, or of both sets during a change.</summary>
    public bool IsMajority(IEnumerable<UniqueAddress> members) => replicas.IsMajority(Votes(members));

    /// <summary>Whether the members include every replica.</summary>
    public bool IsAll(IEnumerable<UniqueAddress> members) => replicas.Epoch > 0 && Votes(members) == replicas.All;

    /// <summary>
    /// The members whose majority decides which of two sides continues. If either side has a majority of the replica set, only replicas
    /// vote, so that side wins. Otherwise neither side can serve registers, and all members vote. Both sides get the same result.
    /// </summary>
    public IReadOnlyList<UniqueAddress> Voters(IReadOnlyList<UniqueAddress> members, Func<UniqueAddress, bool> isOnThisSide) =>
        members.GroupBy(isOnThisSide).Any(IsMajority)
            ? [.. members.Where(member => replicas.IsInOld(disks.GetValueOrDefault(member)))]
            : members;

    private uint Votes(IEnumerable<UniqueAddress> members) => members
        .Select(member => replicas.IndexOf(disks.GetValueOrDefault(member)))
        .Aggregate(0u, (votes, index) => index < 0 ? votes : votes | 1u << index);
}
