using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Placing;

/// <summary>
/// The placement of keys: one ring, or two during a replica set change. With two rings, a request needs a quorum on both, so it overlaps
/// requests from nodes that use either ring alone. Anti-entropy then runs between the primaries of both rings until the new ones have all
/// data. Immutable.
/// </summary>
internal sealed class Placement
{
    private readonly HashSet<ReplicaId> _disks;

    /// <summary>Creates a stable placement.</summary>
    /// <param name="epoch">The configuration's epoch, or 0 if epochs are not used.</param>
    /// <param name="ring">The ring.</param>
    public Placement(long epoch, ReplicaRing ring)
        : this(epoch, ring, ring)
    {
    }

    /// <summary>Creates the placement for a joint configuration, in which keys move from the old ring to the next.</summary>
    public Placement(long epoch, ReplicaRing old, ReplicaRing next)
    {
        (Epoch, Old, New) = (epoch, old, next);
        Rings = ReferenceEquals(old, next) ? [next] : [next, old];
        Members = [.. Rings.SelectMany(ring => ring.Members).DistinctBy(member => member.Id)];
        _disks = [.. Members.Select(member => member.Id)];
    }

    /// <summary>The empty placement, used until a configuration is known.</summary>
    public static Placement None { get; } = new(0, ReplicaRing.Empty);

    /// <summary>Rises with each change of the replicas.</summary>
    public long Epoch { get; }

    /// <summary>The outgoing ring, or the only ring of a stable placement.</summary>
    public ReplicaRing Old { get; }

    /// <summary>The incoming ring, or the only ring of a stable placement.</summary>
    public ReplicaRing New { get; }

    /// <summary>The active rings, with the incoming one first.</summary>
    public IReadOnlyList<ReplicaRing> Rings { get; }

    /// <summary>The replicas of both rings. A name occurs twice if its disk is being replaced.</summary>
    public IReadOnlyList<Member> Members { get; }

    /// <summary>Whether two rings are active.</summary>
    public bool IsMoving => Rings.Count > 1;

    /// <summary>Whether a disk is one of <see cref="Members"/>.</summary>
    public bool Contains(ReplicaId replica) => _disks.Contains(replica);

    /// <summary>Whether a replica is a primary of a key in a ring that is in force.</summary>
    public bool IsPrimary(QuorumKey key, ReplicaId replica, int n) =>
        New.IsPrimary(key, replica, n) || IsMoving && Old.IsPrimary(key, replica, n);
}
