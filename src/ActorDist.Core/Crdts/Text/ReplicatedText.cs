using System.Collections.Immutable;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A state-based text: a <see cref="TextState"/> that accepts deltas in any order. A delta with missing dependencies is buffered in the
/// state, so a replica never loses a delta that it acknowledged.
/// </summary>
/// <remarks>
/// It is never pruned, because a character's ID permanently includes its origin. At most <see cref="TextDocument.MaxOrigins"/> origins can
/// edit a text.
/// </remarks>
public sealed class ReplicatedText : ICrdt<ReplicatedText>
{
    /// <summary>Maximum bytes of an encoded text or a buffered edit.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    private static readonly Comparer<byte[]> ByBytes = Comparer<byte[]>.Create((left, right) => left.AsSpan().SequenceCompareTo(right));

    private ReplicatedText(TextState known, ImmutableSortedSet<byte[]> waiting) => (Known, Waiting) = (known, waiting);

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.Text;

    /// <inheritdoc/>
    public static ReplicatedText Empty { get; } = new(TextState.Empty, ImmutableSortedSet.Create<byte[]>(ByBytes));

    /// <summary>The applied operations.</summary>
    public TextState Known { get; }

    /// <summary>Encoded edits that are waiting for a dependency.</summary>
    public ImmutableSortedSet<byte[]> Waiting { get; }

    /// <summary>The text.</summary>
    public string Value => Known.ToDocument(default).ToString();

    /// <summary>Replaces a range of the text. The index and the delete count are in UTF-16 units.</summary>
    /// <returns>The delta.</returns>
    /// <exception cref="ArgumentException">The range is out of bounds or splits a surrogate pair, or the new text has a lone
    /// surrogate.</exception>
    public ReplicatedText Edit(Origin origin, int index, int delete, string insert)
    {
        var document = Known.ToDocument(origin);
        document.Delete(index, delete);
        document.Insert(index, insert);
        return Delta(document.Encode(Known.Version));
    }

    /// <summary>An edit that a document has encoded, as a delta.</summary>
    /// <exception cref="FormatException">It is malformed or of a newer format.</exception>
    public static ReplicatedText Delta(byte[] encoded) => Joined(TextState.Empty, Empty.Waiting.Add(encoded));

    /// <inheritdoc/>
    public ReplicatedText Merge(ReplicatedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Joined(Known.Merge(other.Known), Waiting.Union(other.Waiting));
    }

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Bytes(Known.ToDocument(default).EncodeCompact());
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
        return Joined(known, waiting.ToImmutable());
    }

    /// <summary>Applies buffered edits until none is ready.</summary>
    private static ReplicatedText Joined(TextState known, ImmutableSortedSet<byte[]> waiting)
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

        return new ReplicatedText(known, waiting);
    }
}
