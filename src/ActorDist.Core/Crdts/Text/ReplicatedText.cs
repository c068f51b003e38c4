using System.Collections.Immutable;
using ActorDist.Core.Clocks;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A state-based text: a <see cref="TextState"/> that accepts deltas in any order. A delta with missing dependencies is buffered in the
/// state, so a replica never loses a delta that it acknowledged.
/// </summary>
/// <remarks>
/// It is never pruned, because a character's ID permanently includes its origin. At most <see cref="TextDocument.MaxOrigins"/> origins can
/// edit a history. A node freezes a long history and puts later edits into an overlay, which drops deleted text. History and overlay
/// merge independently, so replicas need not agree on when to freeze.
/// </remarks>
public sealed class ReplicatedText : ICrdt<ReplicatedText>, IHasAddedFields<ReplicatedText>
{
    /// <summary>Maximum bytes of an encoded text or a buffered edit.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    // Each edit replays the history, so these bound its time and memory.
    private const int ManyOperations = 256 * 1024;
    private const int RunsPerOrigin = 16;

    private static readonly Comparer<byte[]> ByBytes = Comparer<byte[]>.Create((left, right) => left.AsSpan().SequenceCompareTo(right));

    private readonly TextOverlay _overlay;

    private ReplicatedText(TextState known, ImmutableSortedSet<byte[]> waiting, TextOverlay overlay) =>
        (Known, Waiting, _overlay) = (known, waiting, overlay);

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.Text;

    /// <inheritdoc/>
    public static ReplicatedText Empty { get; } = new(TextState.Empty, ImmutableSortedSet.Create<byte[]>(ByBytes), TextOverlay.Empty);

    /// <summary>The applied operations of the history. If a node has frozen it, only <see cref="Value"/> has the text.</summary>
    public TextState Known { get; }

    /// <summary>Encoded edits that are waiting for a dependency.</summary>
    public ImmutableSortedSet<byte[]> Waiting { get; }

    /// <summary>The text.</summary>
    public string Value => IsFrozen ? Visible.Text : Known.ToDocument(default).ToString();

    /// <summary>Whether the text has an overlay. Releases before cluster version 9 reject it.</summary>
    internal bool IsFrozen => !_overlay.IsEmpty;

    /// <summary>The highest ID of each origin. An overlay can still lack lower ones.</summary>
    internal VectorClock Version => Known.Version.Merge(_overlay.Seen.Highest);

    internal VisibleText Visible => new([.. _overlay.Over(Known.Layout).Select(each => each.Span)]);

    /// <summary>The bytes of the history that no deletion frees.</summary>
    internal int HistoryBytes => EncodeHistory(IdSet.Of(Known.Layout.Visible)).Length;

    AddedFields IHasAddedFields<ReplicatedText>.Added =>
        IsFrozen ? default(AddedFields).With(AddedField.TextOverlay, OverlayEncoding.Encode(_overlay)) : default;

    /// <summary>Replaces a range of the text. The index and the delete count are in UTF-16 units.</summary>
    /// <returns>The delta.</returns>
    /// <exception cref="ArgumentException">The range is out of bounds or splits a surrogate pair, or the new text has a lone
    /// surrogate.</exception>
    public ReplicatedText Edit(Origin origin, int index, int delete, string insert) => Edit(origin, index, delete, insert, maxRuns: null);

    /// <summary>An edit that a document has encoded, as a delta.</summary>
    /// <exception cref="FormatException">It is malformed or of a newer format.</exception>
    public static ReplicatedText Delta(byte[] encoded) => Joined(TextState.Empty, Empty.Waiting.Add(encoded), TextOverlay.Empty);

    /// <inheritdoc/>
    public ReplicatedText Merge(ReplicatedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Joined(Known.Merge(other.Known), Waiting.Union(other.Waiting), _overlay.Merge(other._overlay));
    }

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Bytes(EncodeHistory(_overlay.Deleted));
        writer.Unsigned((ulong)Waiting.Count);
        foreach (var edit in Waiting)
            writer.Bytes(edit);
    }

    /// <inheritdoc/>
    public static ReplicatedText Read(ref CrdtReader reader)
    {
        var known = TextState.Decode(reader.Bytes("text", MaxBytes));
        var count = reader.Count("waiting edits");
        var waiting = Empty.Waiting.ToBuilder();
        for (var i = 0; i < count; i++)
            waiting.Add(reader.Bytes("waiting edit", MaxBytes).ToArray());
        return Joined(known, waiting.ToImmutable(), TextOverlay.Empty);
    }

    ReplicatedText IHasAddedFields<ReplicatedText>.With(AddedFields fields) => fields.Count == 1 && fields.Has(AddedField.TextOverlay)
        ? new(Known, Waiting, OverlayEncoding.Decode(fields[AddedField.TextOverlay].Span))
        : throw new FormatException("text: its added fields are not known here");

    /// <summary>Returns an edit's delta, which freezes a long history. A limit of 0 always freezes it, and null never does.</summary>
    internal ReplicatedText Edit(Origin origin, int index, int delete, string insert, int? maxRuns)
    {
        if (!IsFrozen && (maxRuns is null || Known.Version.Count * RunsPerOrigin < maxRuns))
        {
            var document = Known.ToDocument(origin);
            document.Delete(index, delete);
            document.Insert(index, insert);
            if (maxRuns is null || (document.Runs <= maxRuns && document.Operations <= ManyOperations + (2L * document.Length)))
                return Delta(document.Encode(Known.Version));
        }

        var next = new Dot(origin, Version[origin] + 1);
        return new(TextState.Empty, Empty.Waiting, new OverlayEditor(_overlay, Known.Layout).Edit(next, index, delete, insert));
    }

    /// <summary>Whether all of an insertion was applied. Its characters may have been deleted since.</summary>
    internal bool Has(TextSpan insertion) => insertion.Text.IsEmpty || (Version.Contains(insertion.First)
        && _overlay.Seen.Outside(insertion).All(part => part.End.Counter <= Known.Version[part.First.Origin] + 1)
        && !Visible.Contradicts(insertion));

    private byte[] EncodeHistory(IdSet hidden)
    {
        var document = Known.ToDocument(default);
        if (hidden.Bounds.Length > 0)
            document.Hide(hidden);
        return document.EncodeCompact();
    }

    /// <summary>Applies buffered edits until none is ready.</summary>
    private static ReplicatedText Joined(TextState known, ImmutableSortedSet<byte[]> waiting, TextOverlay overlay)
    {
        for (var before = -1; waiting.Count > 0 && before != waiting.Count;)
        {
            before = waiting.Count;
            foreach (var edit in waiting)
            {
                known = known.Apply(edit, out var missing);
                if (missing is null)
                    waiting = waiting.Remove(edit);
            }
        }

        return new ReplicatedText(known, waiting, overlay);
    }
}
