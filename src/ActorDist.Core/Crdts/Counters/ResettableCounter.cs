using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Counters;

/// <summary>
/// A counter that can be reset to 0. A reset records the totals that it observed for each origin and cancels only those, so concurrent
/// updates survive.
/// </summary>
public sealed class ResettableCounter : ICrdt<ResettableCounter>
{
    private ResettableCounter(VectorClock added, VectorClock subtracted, VectorClock addedReset, VectorClock subtractedReset) =>
        (Added, Subtracted, AddedReset, SubtractedReset) = (added, subtracted, addedReset, subtractedReset);

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.ResettableCounter;

    /// <inheritdoc/>
    public static ResettableCounter Empty { get; } = new(default, default, default, default);

    /// <summary>The total increments of each origin.</summary>
    public VectorClock Added { get; }

    /// <summary>The total decrements of each origin.</summary>
    public VectorClock Subtracted { get; }

    /// <summary>The increments cancelled by resets.</summary>
    public VectorClock AddedReset { get; }

    /// <summary>The decrements cancelled by resets.</summary>
    public VectorClock SubtractedReset { get; }

    /// <summary>The value.</summary>
    public Int128 Value => Added.Above(AddedReset) - Subtracted.Above(SubtractedReset);

    /// <summary>Adds.</summary>
    /// <returns>The delta.</returns>
    /// <exception cref="OverflowException">The origin's total would exceed 64 bits.</exception>
    public ResettableCounter Increment(Origin origin, ulong by) => new(Added.Plus(origin, by), default, default, default);

    /// <summary>Subtracts.</summary>
    /// <returns>The delta.</returns>
    /// <exception cref="OverflowException">The origin's total would exceed 64 bits.</exception>
    public ResettableCounter Decrement(Origin origin, ulong by) => new(default, Subtracted.Plus(origin, by), default, default);

    /// <summary>Cancels all updates that this replica has observed.</summary>
    /// <returns>The delta.</returns>
    public ResettableCounter Reset() => new(Added, Subtracted, Added, Subtracted);

    /// <inheritdoc/>
    public ResettableCounter Merge(ResettableCounter other) => new(
        Added.Merge(other.Added),
        Subtracted.Merge(other.Subtracted),
        AddedReset.Merge(other.AddedReset),
        SubtractedReset.Merge(other.SubtractedReset));

    /// <remarks>
    /// Only the part of the removed origin's totals that was not reset moves to the target. Resets count from the target's first unit, so
    /// moving the reset part too would cancel the wrong updates.
    /// </remarks>
    /// <inheritdoc/>
    public ResettableCounter Prune(Origin removed, Origin? collapseInto)
    {
        var (added, subtracted) = (Standing(Added, AddedReset), Standing(Subtracted, SubtractedReset));
        return new ResettableCounter(
            added.Prune(removed, collapseInto), subtracted.Prune(removed, collapseInto), AddedReset.Without(removed), SubtractedReset.Without(removed));

        VectorClock Standing(VectorClock totals, VectorClock reset) =>
            reset[removed] == 0 ? totals
            : totals[removed] == reset[removed] ? totals.Without(removed)
            : totals.Without(removed).With(new Dot(removed, totals[removed] - reset[removed]));
    }

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Clock(Added);
        writer.Clock(Subtracted);
        writer.Clock(AddedReset);
        writer.Clock(SubtractedReset);
    }

    /// <inheritdoc/>
    public static ResettableCounter Read(ref CrdtReader reader)
    {
        var (added, subtracted) = (reader.Clock(), reader.Clock());
        var (addedReset, subtractedReset) = (reader.Clock(), reader.Clock());
        return added.Descends(addedReset) && subtracted.Descends(subtractedReset)
            ? new ResettableCounter(added, subtracted, addedReset, subtractedReset)
            : throw new FormatException("resettable counter: more is reset than was counted");
    }
}
