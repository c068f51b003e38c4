using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A text without its history. As in an observed-remove set, a character was deleted if the version covers its ID and no span has it.
/// </summary>
internal sealed record VisibleText(VectorClock Version, IReadOnlyList<TextSpan> Spans)
{
    /// <summary>The characters that were inserted after a version.</summary>
    public IEnumerable<TextSpan> After(VectorClock version) =>
        from span in Spans
        let next = version.Search(span.First.Origin) + 1
        where next < span.End.Counter
        select next > span.First.Counter ? span.Skip((int)(next - span.First.Counter)) : span;

    /// <summary>
    /// Keeps the characters that neither text has deleted. Those that both have keep this text's order. The others stay between their
    /// shared neighbours, in one block per text, so they do not interleave.
    /// </summary>
    public VisibleText Merge(VisibleText other)
    {
        var (own, theirs) = Align(other);
        var shared = own.Select(span => span.First).Intersect(theirs.Select(span => span.First)).ToHashSet();
        var blocks = Blocks(own, shared, other.Version).Concat(Blocks(theirs, shared, Version))
            .OrderBy(block => (block.FollowsDeleted, block.Spans[0].First))
            .ToLookup(block => block.After, block => block.Spans);
        var merged = blocks[default].SelectMany(spans => spans).ToList();
        foreach (var span in own.Where(span => shared.Contains(span.First)))
            merged.AddRange(blocks[span.First].SelectMany(spans => spans).Prepend(span));
        return new VisibleText(Version.Merge(other.Version), merged);
    }

    /// <summary>Adds the splices that turn this text into a later one, and returns the spans that they insert.</summary>
    public List<TextSpan> SplicesTo(VisibleText later, ICollection<TextSplice> splices)
    {
        var (before, after) = Align(later);
        var places = before.Select((span, place) => (span.First, place)).ToDictionary();
        List<TextSpan> inserted = [];
        var (index, next) = (0, 0);
        foreach (var span in after)
        {
            if (places.TryGetValue(span.First, out var place) && place >= next)
            {
                DeleteUntil(place);
            }
            else
            {
                splices.Add(new TextSplice(index, 0, span.Text.ToString()));
                inserted.Add(span);
            }

            index += span.Text.Length;
        }

        DeleteUntil(before.Count);
        return inserted;

        void DeleteUntil(int kept)
        {
            if (kept > next)
                splices.Add(new TextSplice(index, before[next..kept].Sum(span => span.Text.Length), ""));
            next = kept + 1;
        }
    }

    /// <summary>Groups the spans that the other text has never seen by the shared span before them.</summary>
    private static List<Block> Blocks(List<TextSpan> spans, HashSet<Dot> shared, VectorClock seenByOther)
    {
        List<Block> blocks = [];
        var (after, followsDeleted) = (default(Dot), false);
        foreach (var span in spans)
        {
            if (shared.Contains(span.First))
                (after, followsDeleted) = (span.First, false);
            else if (span.First.Counter <= seenByOther.Search(span.First.Origin))
                followsDeleted = true;
            else if (blocks.Count > 0 && blocks[^1].After == after)
                blocks[^1].Spans.Add(span);
            else
                blocks.Add(new Block(after, followsDeleted, [span]));
        }

        return blocks;
    }

    /// <summary>Splits the spans of both texts until any two are equal or disjoint, and no version covers only a part of one.</summary>
    private (List<TextSpan> Own, List<TextSpan> Theirs) Align(VisibleText other)
    {
        var cuts = Boundaries().Union(other.Boundaries()).Order().ToArray();
        return ([.. Spans.SelectMany(Split)], [.. other.Spans.SelectMany(Split)]);

        IEnumerable<TextSpan> Split(TextSpan span)
        {
            for (var cut = Array.BinarySearch(cuts, span.First) + 1; !span.Text.IsEmpty; cut++)
            {
                var length = (int)(cuts[cut].Counter - span.First.Counter);
                yield return span with { Text = span.Text[..length] };
                span = span.Skip(length);
            }
        }
    }

    private IEnumerable<Dot> Boundaries() => Spans.Select(span => span.First).Concat(Spans.Select(span => span.End))
        .Concat(Version.Entries.ToArray().Select(last => last with { Counter = last.Counter + 1 }));

    /// <summary>A block that follows text that the other side deleted also follows the replacement of that text.</summary>
    private sealed record Block(Dot After, bool FollowsDeleted, List<TextSpan> Spans);
}
