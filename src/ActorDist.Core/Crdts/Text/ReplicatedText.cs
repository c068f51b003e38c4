using System.Collections.Immutable;
using ActorDist.Core.Clocks;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A state-based text: a <see cref="TextState"/> that accepts deltas in any order. A delta with missing dependencies is buffered in the
/// state, so a replica never loses a delta that it acknowledged.
/// </summary>
/// <remarks>
/// It is never pruned, because a character's ID permanently includes its origin. Instead, a node replaces a long history with a checkpoint.
/// At most <see cref="TextDocument.MaxOrigins"/> origins can edit a text between two checkpoints.
/// </remarks>
public sealed class ReplicatedText : ICrdt<ReplicatedText>, IHasAddedFields<ReplicatedText>
{
    /// <summary>Maximum bytes of an encoded text or a buffered edit.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    // Each edit replays the history, so these bound its time and memory.
    private const int ManyOperations = 256 * 1024;
    private const int ManyRuns = 4096;
    private const int ManyOrigins = 256;

    private readonly ImmutableSortedSet<WaitingEdit> _waiting;

    private ReplicatedText(TextCheckpoint checkpoint, TextState known, ImmutableSortedSet<WaitingEdit> waiting) =>
        (Checkpoint, Known, _waiting, Version) = (checkpoint, known, waiting, checkpoint.Translate(known.Version));

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.Text;

    /// <inheritdoc/>
    public static ReplicatedText Empty { get; } =
        new(TextCheckpoint.None, TextState.Empty, ImmutableSortedSet.Create<WaitingEdit>(WaitingEdit.Order));

    /// <summary>The applied operations, since the last checkpoint if there is one.</summary>
    public TextState Known { get; }

    /// <summary>Encoded edits that are waiting for a dependency.</summary>
    public ImmutableSortedSet<byte[]> Waiting => _waiting.Select(edit => edit.Encoded).ToImmutableSortedSet(WaitingEdit.ByBytes);

    /// <summary>The text.</summary>
    public string Value => Known.ToDocument(default).ToString();

    internal TextCheckpoint Checkpoint { get; }

    /// <summary>All applied operations, including those before the checkpoint.</summary>
    internal VectorClock Version { get; }

    internal VisibleText Visible => Checkpoint.Translate(Known.ToDocument(default));

    internal bool HasAddedFields => Checkpoint != TextCheckpoint.None || _waiting.Any(edit => edit.Checkpoint != default);

    AddedFields IHasAddedFields<ReplicatedText>.Added => !HasAddedFields ? default : default(AddedFields)
        .With(AddedField.TextCheckpoint, Checkpoint == TextCheckpoint.None ? default : Checkpoint.Encode())
        .With(AddedField.WaitingEdits, WaitingEdit.Encode(_waiting));

    /// <summary>Replaces a range of the text. The index and the delete count are in UTF-16 units.</summary>
    /// <returns>The delta.</returns>
    /// <exception cref="ArgumentException">The range is out of bounds or splits a surrogate pair, or the new text has a lone
    /// surrogate.</exception>
    public ReplicatedText Edit(Origin origin, int index, int delete, string insert) => Edit(origin, index, delete, insert, out _);

    /// <summary>An edit that a document has encoded, as a delta.</summary>
    /// <exception cref="FormatException">It is malformed or of a newer format.</exception>
    public static ReplicatedText Delta(byte[] encoded) => Empty.Apply([new WaitingEdit(encoded)]);

    /// <inheritdoc/>
    public ReplicatedText Merge(ReplicatedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (Checkpoint.Id == other.Checkpoint.Id)
            return new ReplicatedText(Checkpoint, Known.Merge(other.Known), _waiting).Apply(other._waiting);

        // Replicas converge because a merge either raises the version, or keeps it and picks the higher checkpoint.
        var (higher, lower) = Checkpoint.Id > other.Checkpoint.Id ? (this, other) : (other, this);
        var merged = higher.Version.Descends(lower.Version) ? higher
            : lower.Version.Descends(higher.Version) ? lower
            : StartFrom(higher.Visible.Merge(lower.Visible));
        return merged.Apply(_waiting.Union(other._waiting));
    }

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Bytes(Known.ToDocument(default).EncodeCompact());
        var waiting = HasAddedFields ? Empty._waiting : _waiting;
        writer.Unsigned((ulong)waiting.Count);
        foreach (var edit in waiting)
            writer.Bytes(edit.Encoded);
    }

    /// <inheritdoc/>
    public static ReplicatedText Read(ref CrdtReader reader)
    {
        var known = TextState.Decode(reader.Bytes("text", MaxBytes));
        var waiting = new WaitingEdit[reader.Count("waiting edits")];
        for (var i = 0; i < waiting.Length; i++)
            waiting[i] = new WaitingEdit(reader.Bytes("waiting edit", MaxBytes).ToArray());
        return new ReplicatedText(TextCheckpoint.None, known, Empty._waiting).Apply(waiting);
    }

    ReplicatedText IHasAddedFields<ReplicatedText>.With(AddedFields fields)
    {
        if (fields.Count != 2 || !fields.Has(AddedField.TextCheckpoint))
            throw new FormatException("text: its added fields are not known here");
        var encoded = fields[AddedField.TextCheckpoint].Span;
        var checkpoint = encoded.IsEmpty ? TextCheckpoint.None : TextCheckpoint.Decode(encoded);
        if (!encoded.IsEmpty && Known.Version[checkpoint.Id] != (ulong)checkpoint.Length)
            throw new FormatException("text: its history does not start with its checkpoint");
        return new ReplicatedText(checkpoint, Known, _waiting).Apply(WaitingEdit.Decode(fields[AddedField.WaitingEdits].Span));
    }

    internal ReplicatedText Edit(Origin origin, int index, int delete, string insert, out bool isHistoryLong)
    {
        var document = Known.ToDocument(origin);
        document.Delete(index, delete);
        document.Insert(index, insert);
        isHistoryLong = document.Operations > ManyOperations + (2L * document.Length)
            || document.Runs > ManyRuns + (document.Length / Piece.MaxLength) || document.Version.Count > ManyOrigins;
        var encoded = document.Encode(Known.Version);
        if (Checkpoint == TextCheckpoint.None || document.Version == Known.Version)
            return Delta(encoded);
        var last = Checkpoint.Translate(new Dot(origin, document.Version[origin]));
        return Empty.Apply([new WaitingEdit(encoded, Checkpoint.Id, VectorClock.Of(last))]);
    }

    /// <summary>Drops the history. It requires no agreement with other replicas, but releases before cluster version 8 reject it.</summary>
    internal ReplicatedText Compact() => StartFrom(Visible);

    internal ReplicatedText WithoutWaiting() => new(Checkpoint, Known, Empty._waiting);

    private ReplicatedText StartFrom(VisibleText visible)
    {
        var (checkpoint, history) = TextCheckpoint.Of(visible);
        return new ReplicatedText(checkpoint, history, _waiting);
    }

    /// <summary>Applies edits until none is ready. An edit of another checkpoint waits for that checkpoint or a later state.</summary>
    private ReplicatedText Apply(IEnumerable<WaitingEdit> edits)
    {
        var (known, waiting) = (Known, _waiting.Union(edits));
        for (var before = -1; waiting.Count > 0 && before != waiting.Count;)
        {
            before = waiting.Count;
            foreach (var edit in waiting.Where(edit => edit.Checkpoint == Checkpoint.Id))
            {
                known = known.Apply(edit.Encoded, out var missing);
                if (missing is null)
                    waiting = waiting.Remove(edit);
            }
        }

        var version = Checkpoint.Translate(known.Version);
        return new(Checkpoint, known, waiting.Except(waiting.Where(edit => edit.Checkpoint != Checkpoint.Id && edit.IsIn(version))));
    }
}
