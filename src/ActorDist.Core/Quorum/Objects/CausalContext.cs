using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum;

/// <summary>The version of an object that a reader has seen.</summary>
/// <param name="Clock">The observed events.</param>
/// <param name="WrittenAt">The observed timestamp, in a last-write-wins bucket.</param>
public sealed record CausalContext(VectorClock Clock, HybridTimestamp WrittenAt)
{
    /// <summary>The empty context.</summary>
    public static CausalContext None { get; } = new(VectorClock.Empty, default);

    /// <summary>The origin of the observed write in a last-write-wins bucket. It breaks timestamp ties.</summary>
    public Origin WrittenBy { get; init; }

    /// <summary>Whether this context includes every write in the other.</summary>
    public bool Covers(CausalContext other) => IsWrittenSince(other) && Clock.Descends(other.Clock);

    /// <summary>The union of two contexts.</summary>
    public CausalContext Merge(CausalContext other)
    {
        var latest = IsWrittenSince(other) ? this : other;
        return latest with { Clock = Clock.Merge(other.Clock) };
    }

    private bool IsWrittenSince(CausalContext other) =>
        WrittenAt > other.WrittenAt || WrittenAt == other.WrittenAt && WrittenBy >= other.WrittenBy;
}
