using ActorDist.Core.Crdts.Documents;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>
/// Collaborative text editing across nodes. A document is the CRDT <c>text/NAME</c> in <see cref="ICrdts"/>. The first edit creates it.
/// </summary>
internal interface IDocuments
{
    /// <summary>Opens a document. The session counts as present until the reader is disposed.</summary>
    /// <param name="name">The document.</param>
    /// <param name="session">A unique ID for the editor: 1 to 64 letters, digits or dashes.</param>
    /// <param name="writer">The user's display name, up to 64 characters.</param>
    /// <param name="seen">The revision to resume after, or null to get the full text.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <exception cref="CrdtRefusedException">A name is invalid, or the CRDT was deleted or is not a text.</exception>
    /// <exception cref="CrdtUnansweredException">This node has too many open documents or editors.</exception>
    Task<DocumentReader> OpenAsync(string name, string session, string writer, DocumentRevision? seen, CancellationToken cancellation);

    /// <summary>Edits a document that the session has open on this node.</summary>
    /// <exception cref="CrdtRefusedException">The edit is invalid or too large, or the session does not have the document open.</exception>
    /// <exception cref="CrdtUnansweredException">Too many edits are queued.</exception>
    Task<DocumentOutcome> EditAsync(string name, DocumentEdit edit, CancellationToken cancellation);

    /// <summary>Updates a session's cursor position and display name.</summary>
    /// <exception cref="CrdtRefusedException">The session does not have the document open, or a name is malformed.</exception>
    Task MoveAsync(string name, string session, string writer, int index, CancellationToken cancellation);
}
