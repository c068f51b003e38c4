using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>A quorum replica's stored metadata.</summary>
/// <param name="EpochCeiling">Epochs up to this one may have been used.</param>
/// <param name="ClockCeiling">High-water mark of the hybrid clock: times up to this one may have been given.</param>
internal sealed record QuorumMeta(ulong EpochCeiling, HybridTimestamp ClockCeiling)
{
    /// <summary>A replica on a new disk.</summary>
    public static QuorumMeta New { get; } = new(0, default);

    /// <summary>The layout that the stored objects were last sorted by. Null on a new disk, or on one from 0.1.1329 or earlier.</summary>
    internal CopyLayout? Layout { get; init; }
}
