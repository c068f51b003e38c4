using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum.Objects;

/// <summary>
/// What a replica holds for a key: the concurrent values and the history they have. Merging is commutative, idempotent and, but for
/// <see cref="PlainObject"/>, associative, so replicas may exchange states in any order and any number of times. Immutable.
/// </summary>
internal abstract class VersionedObject
{
    private ulong? _digest;

    /// <summary>The mode it was written in.</summary>
    public abstract BucketMode Mode { get; }

    /// <summary>The values, deletions among them, in an order that is the same on every replica.</summary>
    public abstract IReadOnlyList<Sibling> Siblings { get; }

    /// <summary>The causal context that covers all of the object's values.</summary>
    public abstract CausalContext Context { get; }

    /// <summary>Number of values, deletions among them.</summary>
    public int SiblingCount => Siblings.Count;

    /// <summary>Whether it holds nothing but deletions.</summary>
    public bool IsDeleted => Siblings.All(sibling => sibling.Content.IsDeleted);

    /// <summary>Bytes of all values together.</summary>
    public long ValueBytes => Siblings.Sum(sibling => (long)sibling.Content.Value.Length);

    /// <summary>A hash of the object's history. Equal on replicas that hold the same version.</summary>
    public ulong Digest => _digest ??= ComputeDigest();

    /// <summary>Compares the causal histories of two objects.</summary>
    public abstract Causality Compare(VersionedObject other);

    /// <summary>
    /// Merges both histories and keeps the values that neither has replaced. Returns this instance if the other adds nothing.
    /// </summary>
    /// <exception cref="FormatException">The other is of another mode.</exception>
    public abstract VersionedObject Merge(VersionedObject other);

    /// <summary>Merges two copies that may be missing. The histories of two modes cannot be compared, so all values become siblings.</summary>
    public static VersionedObject? Merge(VersionedObject? left, VersionedObject? right) =>
        left is null || right is null ? left ?? right
        : left.Mode == right.Mode ? left.Merge(right)
        : DottedObject.Of(left).Merge(DottedObject.Of(right));

    /// <summary>Applies a write at one replica.</summary>
    /// <param name="mode">The bucket's mode.</param>
    /// <param name="held">The stored object, if any.</param>
    /// <param name="context">The writer's context.</param>
    /// <param name="content">The value or tombstone.</param>
    /// <param name="origin">The replica's origin for this object.</param>
    /// <param name="at">The timestamp, for last-write-wins.</param>
    public static VersionedObject Write(
        BucketMode mode, VersionedObject? held, CausalContext context, Content content, Origin origin, HybridTimestamp at) => mode switch
        {
            BucketMode.Siblings => DottedObject.Write(held, context, content, origin),
            BucketMode.LastWriteWins => new LatestObject(at, origin, content),
            BucketMode.PlainVectorClock => PlainObject.Write(held, context, content, origin),
            _ => throw new FormatException($"unknown bucket mode {mode}"),
        };

    /// <summary>A hash of the history, for <see cref="Digest"/>.</summary>
    private protected abstract ulong ComputeDigest();

    private protected static ulong Combine(ulong hash, Origin origin)
    {
        hash = StableHash.Combine(hash, origin.Replica.High);
        hash = StableHash.Combine(hash, origin.Replica.Low);
        return StableHash.Combine(hash, origin.Epoch);
    }

    private protected T Same<T>(VersionedObject other)
        where T : VersionedObject => other as T
            ?? throw new FormatException($"an object of mode {Mode} cannot be merged with one of mode {other.Mode}");
}
