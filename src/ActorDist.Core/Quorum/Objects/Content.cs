using System.Runtime.InteropServices;

namespace ActorDist.Core.Quorum;

/// <summary>The content of one write: a value or a tombstone.</summary>
/// <param name="Value">The value. Empty for a tombstone.</param>
/// <param name="IsDeleted">Whether it is a tombstone. Tombstones are stored like values, so that a stale replica cannot resurrect the
/// object.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Content(ReadOnlyMemory<byte> Value, bool IsDeleted)
{
    /// <summary>A deletion.</summary>
    public static Content Tombstone => new(default, IsDeleted: true);

    /// <inheritdoc/>
    public bool Equals(Content other) => IsDeleted == other.IsDeleted && Value.Span.SequenceEqual(other.Value.Span);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)Digest;

    internal ulong Digest => StableHash.Combine(StableHash.Of(Value.Span), IsDeleted ? 1UL : 0UL);

    internal int CompareTo(Content other) =>
        IsDeleted != other.IsDeleted ? IsDeleted.CompareTo(other.IsDeleted) : Value.Span.SequenceCompareTo(other.Value.Span);
}
