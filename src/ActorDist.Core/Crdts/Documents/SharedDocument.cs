using ActorDist.Core.Crdts.Text;

namespace ActorDist.Core.Crdts.Documents;

/// <summary>
/// Presents a replicated text to one node's editors as a sequence of numbered revisions. A client catches up by fetching the changes after
/// its revision. It must have the latest revision to edit, because edits use positions.
/// </summary>
/// <param name="epoch">A unique ID for this opening of the document.</param>
internal sealed class SharedDocument(ulong epoch)
{
    /// <summary>Maximum number of changes kept for reconnecting clients.</summary>
    public const int MaxKept = 256;

    /// <summary>Maximum total size of the kept changes, in UTF-16 units plus an overhead per splice.</summary>
    public const int MaxKeptUnits = 256 * 1024;

    private readonly Queue<DocumentChange> _kept = [];
    private readonly TextDocument _document = new(default);
    private int _keptUnits;

    /// <summary>The revision of the text now.</summary>
    public DocumentRevision Revision { get; private set; } = new(epoch, 0);

    /// <summary>The text now.</summary>
    public string Text => State.IsFrozen ? State.Value : _document.ToString();

    /// <summary>The newest state that was taken.</summary>
    internal ReplicatedText State { get; private set; } = ReplicatedText.Empty;

    internal VisibleText Visible => State.IsFrozen ? State.Visible : new([.. _document.Spans(piece => !piece.IsDeleted)]);

    /// <summary>Applies the new operations from a replica's state.</summary>
    /// <param name="state">The replica's state.</param>
    /// <param name="session">The author's session if it is local, or null.</param>
    /// <param name="by">The nodes on which the operations were written.</param>
    /// <returns>The change, or null if the text is unchanged.</returns>
    public DocumentChange? Take(TextState state, string? session, IReadOnlyList<string> by)
    {
        ArgumentNullException.ThrowIfNull(state);
        List<TextSplice> splices = [];
        state.ApplyTo(_document, splices);
        return Keep(new DocumentChange(Revision.Next, splices, session, by));
    }

    /// <summary>
    /// The changes after a revision. Returns null if the revision is too old or unknown, in which case the client needs the full text.
    /// </summary>
    public IReadOnlyList<DocumentChange>? After(DocumentRevision seen)
    {
        if (seen.Epoch != Revision.Epoch || seen.Number > Revision.Number || seen.Number < Revision.Number - _kept.Count)
            return null;
        return [.. _kept.Where(change => change.Revision.Number > seen.Number)];
    }

    /// <summary>Takes a state that may have an overlay, and reports the IDs of the new characters.</summary>
    internal DocumentChange? Follow(ReplicatedText state, string? session, IReadOnlyList<string> by)
    {
        var before = State;
        State = state.Merge(before);
        List<TextSplice> splices = [];
        IEnumerable<TextSpan> inserted;
        if (!State.IsFrozen)
        {
            State.Known.ApplyTo(_document, splices);
            inserted = splices.Count == 0 ? [] : Visible.After(before.Version);
        }
        else
        {
            inserted = before.Visible.SplicesTo(Visible, splices);
        }

        return Keep(new DocumentChange(Revision.Next, splices, session, by) { Inserted = [.. inserted.Select(span => span.Ids)] });
    }

    private DocumentChange? Keep(DocumentChange change)
    {
        if (change.Splices.Count == 0)
            return null;
        Revision = change.Revision;
        _kept.Enqueue(change);
        _keptUnits += change.Weight;
        while (_kept.Count > MaxKept || _keptUnits > MaxKeptUnits)
            _keptUnits -= _kept.Dequeue().Weight;
        return change;
    }
}
