using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// The edits of a text after its history was frozen: a two-phase set of characters, each with a fixed position. A position is a path in a
/// tree, so the order of two characters depends on no third one. A replica can therefore drop a deleted character without agreement.
/// </summary>
/// <remarks>A delta is an overlay with the whole path of its insertion, so it requires no earlier delta.</remarks>
internal sealed class TextOverlay
{
    /// <summary>Creates the canonical form of a tree that is given in preorder.</summary>
    public TextOverlay(OverlayRun[] runs, IdSet deleted)
        : this(runs, deleted, deleted.Union(IdSet.Of(runs.Select(run => run.Span))))
    {
    }

    private TextOverlay(IEnumerable<OverlayRun> runs, IdSet deleted, IdSet seen) =>
        (Runs, Deleted, Seen) = (Prune(runs, deleted), deleted, seen);

    public static TextOverlay Empty { get; } = new([], IdSet.Empty);

    /// <summary>The remaining characters and their ancestors, in preorder.</summary>
    public OverlayRun[] Runs { get; }

    /// <summary>The deleted characters of the overlay and the history, and the IDs of the deletions themselves.</summary>
    public IdSet Deleted { get; }

    public IdSet Seen { get; }

    public bool IsEmpty => Seen.Bounds.Length == 0;

    public TextOverlay Merge(TextOverlay other) => other.IsEmpty ? this : new(
        Union(new(Enumerable.Reverse(Runs)), new(Enumerable.Reverse(other.Runs))), Deleted.Union(other.Deleted), Seen.Union(other.Seen));

    /// <summary>The visible text. Each span has the index of its run, or -1 if it is from the history.</summary>
    public List<(TextSpan Span, int Run)> Over(TextLayout history)
    {
        var visible = InTextOrder(history);
        if (IdSet.Of(visible.Select(each => each.Span)).Count == visible.Sum(each => each.Span.Text.Length))
            return visible;

        // An insertion that was resent after a crash can have two positions. The first counts, so text typed after either stays after it.
        var cuts = TextSpan.BoundsOf(visible.Select(each => each.Span));
        return [.. visible.SelectMany(each => each.Span.Split(cuts), (each, span) => (span, each.Run)).DistinctBy(each => each.span.First)];
    }

    private static IEnumerable<OverlayRun> Union(Stack<OverlayRun> own, Stack<OverlayRun> theirs)
    {
        while (own.TryPeek(out var one) && theirs.TryPeek(out var other))
        {
            // Both parents are on the path to the last result. So the deeper run comes first, and runs of equal depth are siblings.
            var order = one.Depth == other.Depth ? one.CompareSibling(other) : other.Depth - one.Depth;
            if (order == 0)
            {
                var length = Math.Min(one.Length, other.Length);
                (one, other) = (Take(own, length), Take(theirs, length));
                yield return one.Span.Text.Span.SequenceCompareTo(other.Span.Text.Span) < 0 ? other : one;
            }
            else
            {
                var room = one.SharesBlock(other) ? Math.Abs((long)one.First.Counter - (long)other.First.Counter) : long.MaxValue;
                yield return Take(order < 0 ? own : theirs, room);
            }
        }

        foreach (var run in own.Concat(theirs))
            yield return run;
    }

    private static OverlayRun Take(Stack<OverlayRun> runs, long most)
    {
        var run = runs.Pop();
        if (run.Span.Text.Length <= most)
            return run;
        runs.Push(run with { Span = run.Span.Skip((int)most) });
        return run with { Span = run.Span.Take((int)most) };
    }

    /// <summary>Drops the deleted characters that have no descendant, and joins adjacent runs.</summary>
    private static OverlayRun[] Prune(IEnumerable<OverlayRun> runs, IdSet deleted)
    {
        Stack<OverlayRun> kept = [];
        List<OverlayRun> parts = [];
        foreach (var run in runs)
        {
            if (run.IsAnchor)
                parts.Add(run);
            else
                parts.AddRange(run.Span.Split(deleted.Bounds).Select(span => run with { Span = span }));
        }

        foreach (var run in Enumerable.Reverse(parts))
        {
            kept.TryPeek(out var next);
            if (!run.IsAnchor && !deleted.Contains(run.First))
            {
                // A slice would keep the deleted text around it in memory.
                var text = run.Span.Text.ToString();
                if (next is { IsAnchor: false } && run.SharesBlock(next) && run.Span.End == next.First)
                    text += kept.Pop().Span.Text.ToString();
                kept.Push(run with { Span = new TextSpan(run.First, text.AsMemory()) });
            }
            else if (next?.Depth > run.Depth)
            {
                kept.Push(run.AnchorAtEnd());
            }
        }

        return [.. kept];
    }

    /// <summary>A tree stays hidden until the history has its root.</summary>
    private List<(TextSpan Span, int Run)> InTextOrder(TextLayout history)
    {
        Dot[] cuts = [.. Runs.Where(run => run.Depth == 0).Select(CutOf).Distinct().Order()];
        var all = history.Visible.SelectMany(Deleted.Outside).SelectMany(span => span.Split(cuts))
            .Select(span => (Place: 3 * history.OffsetOf(span.First)!.Value, Span: span, Run: -1)).ToList();
        long? place = null;
        for (var i = 0; i < Runs.Length; i++)
        {
            // Each character of the history has three places: before it, its own, and after it.
            var run = Runs[i];
            if (run.Depth == 0)
                place = run.First == default ? long.MinValue : (3 * history.OffsetOf(run.First)) + (run.IsBefore ? -1 : 1);
            if (run.IsAnchor || place is null)
                continue;
            foreach (var span in history.Deleted.Outside(run.Span))
                all.Add((place.Value, span, i));
        }

        return [.. all.OrderBy(each => each.Place).Select(each => (each.Span, each.Run))];

        static Dot CutOf(OverlayRun root) => root.IsBefore ? root.First : root.First with { Counter = root.First.Counter + 1 };
    }
}
