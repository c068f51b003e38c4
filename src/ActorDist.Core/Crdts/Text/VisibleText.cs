using System.Text;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>The visible characters of a text, with their IDs.</summary>
internal sealed record VisibleText(IReadOnlyList<TextSpan> Spans)
{
    /// <summary>A client that reuses an ID for other text can leave a lone surrogate, which UTF-8 replaces.</summary>
    public string Text => Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(string.Concat(Spans.Select(span => span.Text))));

    /// <summary>The characters that were inserted after a version.</summary>
    public IEnumerable<TextSpan> After(VectorClock version) =>
        from span in Spans
        let next = version.Search(span.First.Origin) + 1
        where next < span.End.Counter
        select next > span.First.Counter ? span.Skip((int)(next - span.First.Counter)) : span;

    public bool HasSameIds(VisibleText other)
    {
        var (own, theirs) = Align(other);
        return own.Select(span => span.First).SequenceEqual(theirs.Select(span => span.First));
    }

    /// <summary>Whether one of the span's IDs belongs to a different character here.</summary>
    public bool Contradicts(TextSpan span)
    {
        var (own, theirs) = Align(new VisibleText([span]));
        return own.Join(theirs, one => one.First, other => other.First, (one, other) => one.Text.Span.SequenceEqual(other.Text.Span))
            .Contains(value: false);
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

    private (List<TextSpan> Own, List<TextSpan> Theirs) Align(VisibleText other)
    {
        var cuts = TextSpan.BoundsOf(Spans.Concat(other.Spans));
        return ([.. Spans.SelectMany(span => span.Split(cuts))], [.. other.Spans.SelectMany(span => span.Split(cuts))]);
    }
}
