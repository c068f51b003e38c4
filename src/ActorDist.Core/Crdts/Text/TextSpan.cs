using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>Adjacent characters with consecutive IDs.</summary>
internal readonly record struct TextSpan(Dot First, ReadOnlyMemory<char> Text)
{
    /// <summary>The ID after the last character.</summary>
    public Dot End => First with { Counter = First.Counter + (ulong)Text.Length };

    /// <summary>Unlike the span, this does not keep the whole text in memory.</summary>
    public (Dot First, int Length) Ids => (First, Text.Length);

    public TextSpan Skip(int count) => new(First with { Counter = First.Counter + (ulong)count }, Text[count..]);

    public TextSpan Take(int count) => this with { Text = Text[..count] };

    /// <summary>The cuts that make any two of the spans equal or disjoint.</summary>
    public static Dot[] BoundsOf(IEnumerable<TextSpan> spans) =>
        [.. spans.SelectMany(span => new[] { span.First, span.End }).Distinct().Order()];

    /// <summary>Splits the span before each of the IDs, which must be strictly ascending.</summary>
    public IEnumerable<TextSpan> Split(Dot[] cuts)
    {
        var (rest, found) = (this, Array.BinarySearch(cuts, First));
        for (var cut = found < 0 ? ~found : found + 1; !rest.Text.IsEmpty; cut++)
        {
            var length = cut < cuts.Length && cuts[cut] < End ? (int)(cuts[cut].Counter - rest.First.Counter) : rest.Text.Length;
            yield return rest.Take(length);
            rest = rest.Skip(length);
        }
    }
}
