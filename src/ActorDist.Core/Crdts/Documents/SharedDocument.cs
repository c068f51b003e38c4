using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Core.Crdts.Documents;

/// <summary>
/// Presents a replicated text to one node's editors as a sequence of numbered revisions. A client catches up by fetching the changes after
/// its revision. It must have the latest revision to edit, because edits use positions.
/// </summary>
/// <param name="epoch">A unique ID for this opening of the document.</param>
public sealed class SharedDocument(ulong epoch)
{
    /// <summary>Maximum number of changes kept for reconnecting clients.</summary>
    public const int MaxKept = 256;

    /// <summary>Maximum total size of the kept changes, in UTF-16 units plus an overhead per splice.</summary>
    public const int MaxKeptUnits = 256 * 1024;

    private readonly TextDocument _document = new(default);
    private readonly Queue<DocumentChange> _kept = [];
    private int _keptUnits;

    /// <summary>The revision of the text now.</summary>
    public DocumentRevision Revision { get; private set; } = new(epoch, 0);

    /// <summary>The text now.</summary>
    public string Text => _document.ToString();

    /// <summary>The operations that the text is made of.</summary>
    public VectorClock Version => _document.Version;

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
        if (splices.Count == 0)
            return null;
        Revision = Revision.Next;
        var change = new DocumentChange(Revision, splices, session, by);
        _kept.Enqueue(change);
        _keptUnits += change.Weight;
        while (_kept.Count > MaxKept || _keptUnits > MaxKeptUnits)
            _keptUnits -= _kept.Dequeue().Weight;
        return change;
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
}
