using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>An immutable index of a history's characters.</summary>
internal sealed class TextLayout
{
    private readonly Dot[] _firsts;
    private readonly (Dot End, long Offset)[] _pieces;

    public TextLayout(TextDocument document)
    {
        var (all, offset) = (document.Spans(_ => true).ToArray(), 0L);
        (_firsts, _pieces) = (new Dot[all.Length], new (Dot, long)[all.Length]);
        for (var i = 0; i < all.Length; offset += all[i++].Text.Length)
            (_firsts[i], _pieces[i]) = (all[i].First, (all[i].End, offset));
        Array.Sort(_firsts, _pieces);
        Visible = [.. document.Spans(piece => !piece.IsDeleted)];
        Deleted = IdSet.Of(document.Spans(piece => piece.IsDeleted));
    }

    public TextSpan[] Visible { get; }

    public IdSet Deleted { get; }

    /// <summary>The number of visible and deleted characters before one, or null if it is unknown.</summary>
    public long? OffsetOf(Dot id)
    {
        var found = Array.BinarySearch(_firsts, id);
        var piece = found < 0 ? ~found - 1 : found;
        return piece >= 0 && id < _pieces[piece].End ? _pieces[piece].Offset + (long)(id.Counter - _firsts[piece].Counter) : null;
    }
}
