using System.Collections.Immutable;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Broadcast;

/// <summary>
/// The broadcast's members, as decided by consensus. An evicted member no longer blocks compaction, and a returning one receives the
/// missing operations or a snapshot. Evict a member only after earlier joiners have caught up (<see cref="CausalBroadcast.IsCaughtUp"/>),
/// or compacted operations may be lost with it.
/// </summary>
/// <param name="Epoch">Rises with each change.</param>
/// <param name="Members">At most <see cref="Configuration.MaxMembers"/> replicas. A wiped node is a new replica.</param>
internal sealed record BroadcastView(long Epoch, ImmutableSortedSet<ReplicaId> Members)
{
    /// <summary>The empty view, used until a configuration is known.</summary>
    public static BroadcastView None { get; } = new(0, []);

    /// <summary>The member sets that each require a majority. A joint configuration has two.</summary>
    public ImmutableArray<ImmutableSortedSet<ReplicaId>> Sets { get; init; } = [Members];

    /// <summary>Creates the view of a configuration. A joint configuration includes both the old and the new members.</summary>
    public static BroadcastView Of(Configuration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ImmutableSortedSet<ReplicaId> old = [.. configuration.Old.Select(member => member.Id)];
        ImmutableSortedSet<ReplicaId> next = [.. configuration.New.Select(member => member.Id)];
        return new BroadcastView(configuration.Epoch, old.Union(next)) { Sets = configuration.IsJoint ? [old, next] : [next] };
    }

    /// <summary>
    /// Whether a member may create operations. A leaving member may not, so that the others can receive all of its operations first. A
    /// joining member may only if no old member stays, because the change can still be aborted.
    /// </summary>
    public bool MayMake(ReplicaId replica) =>
        Sets.All(set => set.Contains(replica)) || Sets[^1].Contains(replica) && !Members.Any(member => Sets.All(set => set.Contains(member)));
}
