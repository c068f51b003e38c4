using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>Consecutive sibling characters in a <see cref="TextOverlay"/>. Only the last one can have children.</summary>
/// <param name="Depth">The number of ancestors. A root is a character of the history, or the default ID for the start of the text.</param>
/// <param name="Rank">The first sort key among siblings.</param>
/// <param name="Start">The counter that began the block. A block holds the characters that one origin typed forward at one place.</param>
/// <param name="Span">The characters. Without text, the run is an anchor: one position that is kept for its descendants.</param>
/// <param name="IsBefore">Whether it anchors the position just before its character.</param>
internal sealed record OverlayRun(int Depth, long Rank, ulong Start, TextSpan Span, bool IsBefore = false)
{
    public Dot First => Span.First;

    public bool IsAnchor => Span.Text.IsEmpty;

    public int Length => Math.Max(Span.Text.Length, 1);

    public static OverlayRun Root(Dot id) => new(0, 0, 0, new TextSpan(id, default));

    public OverlayRun AnchorAtEnd() => this with { Span = Span.Skip(Length - 1) with { Text = default } };

    /// <summary>Orders the blocks of siblings. An origin's newer block comes first, so typing backward adds no depth.</summary>
    public int CompareBlock(OverlayRun other) => (Rank, First.Origin, other.Start).CompareTo((other.Rank, other.First.Origin, Start));

    /// <summary>Orders siblings by their first character.</summary>
    public int CompareSibling(OverlayRun other) => CompareBlock(other) is not 0 and var order ? order
        : (First.Counter, other.IsBefore).CompareTo((other.First.Counter, IsBefore));

    public bool SharesBlock(OverlayRun other) => Depth == other.Depth && CompareBlock(other) == 0;
}
