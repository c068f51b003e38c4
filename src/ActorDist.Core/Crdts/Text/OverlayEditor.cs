using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// Turns an edit into the delta of a <see cref="TextOverlay"/>. An insertion attaches to a neighbour, so that no concurrent one gets
/// between them. If it starts a new passage, it may attach to an ancestor instead, so that rewriting builds no chain of anchors.
/// </summary>
internal sealed class OverlayEditor(TextOverlay overlay, TextLayout history)
{
    /// <summary>A new passage also skips this many visible ancestors, because each delta carries its path.</summary>
    private const int LongPath = 32;

    private readonly List<(TextSpan Span, int Run)> _visible = overlay.Over(history);

    /// <summary>Returns the delta. As in a history, each deleted or inserted unit takes an ID, starting with the given one.</summary>
    /// <exception cref="ArgumentException">The edit is invalid.</exception>
    public TextOverlay Edit(Dot next, int index, int delete, string insert)
    {
        // A scratch document rejects the same edits as a history does, with the same messages.
        var check = new TextDocument(next.Origin);
        check.Insert(0, new VisibleText([.. _visible.Select(each => each.Span)]).Text);
        check.Delete(index, delete);
        check.Insert(index, insert);

        var span = new TextSpan(next with { Counter = next.Counter + (ulong)delete }, insert.AsMemory());
        var deleted = IdSet.Of(Slice(index, delete).Select(each => each.Span)).Union(IdSet.OfRanges([(next, span.First)]));
        return new TextOverlay(span.Text.IsEmpty ? [] : Place(span, index), deleted);
    }

    private OverlayRun[] Place(TextSpan span, int index)
    {
        var author = span.First.Origin;
        var (left, right) = (index == 0 ? [OverlayRun.Root(default)] : PathTo(index - 1), PathTo(index));
        var shared = left.Zip(right).TakeWhile(pair => pair.First.AnchorAtEnd() == pair.Second.AnchorAtEnd()).Count();
        var isBackward = OwnCounter(right) > OwnCounter(left);
        var (near, far) = isBackward ? (right, left) : (left, right);

        if (near.Length > shared + 2 && !IsLatest(near[^1].First, author)
            && (near.Length > shared + LongPath || near[(shared + 1)..].Any(run => run.IsAnchor)))
        {
            return Child(near[..(shared + 1)], near[shared + 1].Rank + (isBackward ? -1 : 1), span);
        }

        // The neighbour's block can grow unless the other neighbour is in the way.
        var (neighbour, depth) = (near[^1], near.Length - 1);
        var beside = shared >= depth ? far.ElementAtOrDefault(depth) : null;
        var mayExtend = depth > 0 && neighbour.First.Origin == author;
        if (!isBackward)
        {
            return mayExtend && beside?.SharesBlock(neighbour) != true
                ? [.. left[..^1].Select(run => run.AnchorAtEnd()), neighbour with { Span = span }]
                : Child(left, shared > depth ? right[shared].Rank - 1 : 0, span);
        }

        if (mayExtend && neighbour.First.Counter == neighbour.Start && (beside?.Rank != neighbour.Rank || beside.First.Origin != author))
            return Child(right[..^1], neighbour.Rank, span);
        var before = neighbour.AnchorAtEnd() with { IsBefore = true };
        return Child([.. right[..^1], before], beside?.CompareSibling(before) == 0 ? left[depth + 1].Rank + 1 : 0, span);

        ulong OwnCounter(OverlayRun[] path) => path is [.., var last] && last.First.Origin == author ? last.First.Counter : 0;
    }

    private static OverlayRun[] Child(OverlayRun[] path, long rank, TextSpan span) =>
        [.. path.Select(run => run.AnchorAtEnd()), new OverlayRun(path.Length, rank, span.First.Counter, span)];

    /// <summary>Whether a character is in the author's newest visible span.</summary>
    private bool IsLatest(Dot id, Origin author) =>
        id.Origin == author && !_visible.Exists(each => each.Span.First.Origin == author && each.Span.First > id);

    /// <summary>The ancestors of a visible character, and then the character. Empty at the end of the text.</summary>
    private OverlayRun[] PathTo(int index)
    {
        Stack<OverlayRun> path = [];
        foreach (var (span, run) in Slice(index, 1))
        {
            path.Push(run < 0 ? OverlayRun.Root(span.First) : overlay.Runs[run] with { Span = span });
            for (var i = run; path.Peek().Depth > 0; i--)
            {
                if (overlay.Runs[i].Depth < path.Peek().Depth)
                    path.Push(overlay.Runs[i]);
            }
        }

        return [.. path];
    }

    private IEnumerable<(TextSpan Span, int Run)> Slice(int index, int count)
    {
        foreach (var (span, run) in _visible)
        {
            var (from, to) = (Math.Max(index, 0), Math.Min(index + count, span.Text.Length));
            if (from < to)
                yield return (span.Take(to).Skip(from), run);
            index -= span.Text.Length;
        }
    }
}
