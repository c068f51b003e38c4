using System.Collections.Immutable;

namespace ActorDist.Core.Crdts.Sets;

/// <summary>A set in which a removed element can never be added again. It consists of two grow-only sets: adds and removes.</summary>
public sealed class TwoPhaseSet : ICrdt<TwoPhaseSet>
{
    private TwoPhaseSet(ImmutableSortedSet<Element> added, ImmutableSortedSet<Element> removed) => (Added, Removed) = (added, removed);

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.TwoPhaseSet;

    /// <inheritdoc/>
    public static TwoPhaseSet Empty { get; } = new([], []);

    /// <summary>All that was ever added.</summary>
    public ImmutableSortedSet<Element> Added { get; }

    /// <summary>All that was ever removed: the tombstones.</summary>
    public ImmutableSortedSet<Element> Removed { get; }

    /// <summary>The sorted elements.</summary>
    public IEnumerable<string> Elements => Added.Where(element => !Removed.Contains(element)).Select(element => element.Text);

    /// <summary>Whether an element is present.</summary>
    public bool Contains(string element) => Added.Contains(new Element(element)) && !Removed.Contains(new Element(element));

    /// <summary>Adds an element. Has no effect if the element was ever removed.</summary>
    /// <returns>The delta.</returns>
    public static TwoPhaseSet Add(string element) => new([new Element(element)], []);

    /// <summary>Removes an element permanently.</summary>
    /// <returns>The delta, or null if the element is absent.</returns>
    public TwoPhaseSet? Remove(string element) => Contains(element) ? new TwoPhaseSet([], [new Element(element)]) : null;

    /// <inheritdoc/>
    public TwoPhaseSet Merge(TwoPhaseSet other) => new(Added.Union(other.Added), Removed.Union(other.Removed));

    /// <inheritdoc/>
    public bool DiffersAtSight(TwoPhaseSet other) => Added.Count != other.Added.Count || Removed.Count != other.Removed.Count;

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Values(Added);
        writer.Values(Removed);
    }

    /// <inheritdoc/>
    public static TwoPhaseSet Read(ref CrdtReader reader) => new(reader.Values<Element>("added"), reader.Values<Element>("removed"));
}
