using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>An event for a client that has a document open.</summary>
internal abstract record DocumentEvent;

/// <summary>The full text, sent to a reader that is new or has missed too many changes.</summary>
internal sealed record DocumentOpened(DocumentRevision Revision, string Text) : DocumentEvent
{
    internal IReadOnlyList<TextSpan> Spans { get; init; } = [];

    internal string[] FormatIds() => CharacterIds.Format(Spans.Select(span => span.Ids));
}

/// <summary>The text changed. A reader also receives its own edits.</summary>
internal sealed record DocumentChanged(DocumentChange Change) : DocumentEvent
{
    internal string[] FormatIds() => CharacterIds.Format(Change.Inserted);
}

/// <summary>The sessions that have the document open, including the reader's own.</summary>
internal sealed record DocumentPresent(IReadOnlyList<DocumentWriter> Writers) : DocumentEvent;

/// <summary>The document was deleted. This is the last event.</summary>
internal sealed record DocumentDeleted : DocumentEvent;
