using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>An immutable set of operation IDs.</summary>
/// <param name="Bounds">The start and the exclusive end of each range, strictly ascending.</param>
internal sealed record IdSet(Dot[] Bounds)
{
    public static IdSet Empty { get; } = new([]);

    public long Count => Enumerable.Range(0, Bounds.Length / 2).Sum(i => (long)(Bounds[(2 * i) + 1].Counter - Bounds[2 * i].Counter));

    /// <summary>The highest ID of each origin.</summary>
    public VectorClock Highest => VectorClock.OfSorted([.. Bounds
        .Where((end, i) => i + 1 == Bounds.Length || Bounds[i + 1].Origin != end.Origin)
        .Select(end => end with { Counter = end.Counter - 1 })]);

    public static IdSet Of(IEnumerable<TextSpan> spans) => OfRanges(spans.Select(span => (span.First, span.End)));

    public static IdSet OfRanges(IEnumerable<(Dot First, Dot End)> ranges)
    {
        List<Dot> bounds = [];
        foreach (var (first, end) in ranges.Where(range => range.First != range.End).OrderBy(range => range.First))
            Append(bounds, first, end);
        return new IdSet([.. bounds]);
    }

    public IdSet Union(IdSet other)
    {
        List<Dot> bounds = new(Bounds.Length + other.Bounds.Length);
        for (int own = 0, theirs = 0; own < Bounds.Length || theirs < other.Bounds.Length;)
        {
            if (theirs == other.Bounds.Length || (own < Bounds.Length && Bounds[own] < other.Bounds[theirs]))
                Append(bounds, Bounds[own++], Bounds[own++]);
            else
                Append(bounds, other.Bounds[theirs++], other.Bounds[theirs++]);
        }

        return new IdSet([.. bounds]);
    }

    public IdSet WithoutSubset(IdSet subset) => new([.. Bounds.Except(subset.Bounds).Concat(subset.Bounds.Except(Bounds)).Order()]);

    public bool Contains(Dot id) => Array.BinarySearch(Bounds, id) is var found && (found < 0 ? ~found : found + 1) % 2 == 1;

    /// <summary>The parts of a span that are not in the set.</summary>
    public IEnumerable<TextSpan> Outside(TextSpan span) => span.Split(Bounds).Where(part => !Contains(part.First));

    private static void Append(List<Dot> bounds, Dot first, Dot end)
    {
        if (bounds.Count == 0 || first > bounds[^1])
            bounds.AddRange([first, end]);
        else if (end > bounds[^1])
            bounds[^1] = end;
    }
}
