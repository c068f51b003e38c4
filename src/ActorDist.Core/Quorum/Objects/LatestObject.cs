using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum.Objects;

/// <summary>A last-write-wins object, which keeps only the write with the highest timestamp.</summary>
/// <param name="writtenAt">The write's timestamp.</param>
/// <param name="origin">The replica that stamped the write. It breaks ties.</param>
/// <param name="content">The value or tombstone.</param>
internal sealed class LatestObject(HybridTimestamp writtenAt, Origin origin, Content content) : VersionedObject
{
    /// <summary>The write's timestamp.</summary>
    public HybridTimestamp WrittenAt { get; } = writtenAt;

    /// <summary>The replica that stamped the write.</summary>
    public Origin Origin { get; } = origin;

    /// <summary>The value or tombstone.</summary>
    public Content Content { get; } = content;

    /// <inheritdoc/>
    public override BucketMode Mode => BucketMode.LastWriteWins;

    /// <inheritdoc/>
    public override IReadOnlyList<Sibling> Siblings => [new Sibling(Content, Dot: null, WrittenAt)];

    /// <inheritdoc/>
    public override CausalContext Context => new(VectorClock.Empty, WrittenAt) { WrittenBy = Origin };

    /// <inheritdoc/>
    public override Causality Compare(VersionedObject other)
    {
        var latest = Same<LatestObject>(other);
        var order = WrittenAt.CompareTo(latest.WrittenAt);
        return (order != 0 ? order : Origin.CompareTo(latest.Origin)) switch
        {
            < 0 => Causality.Before,
            > 0 => Causality.After,
            _ => Causality.Equal,
        };
    }

    /// <inheritdoc/>
    public override VersionedObject Merge(VersionedObject other) => Compare(other) == Causality.Before ? other : this;

    private protected override ulong ComputeDigest() => Combine(StableHash.Combine(2, WrittenAt.Packed), Origin);
}
