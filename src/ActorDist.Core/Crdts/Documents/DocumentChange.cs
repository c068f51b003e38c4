using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Core.Crdts.Documents;

/// <summary>One change to a document's text.</summary>
/// <param name="Revision">The resulting revision.</param>
/// <param name="Splices">The edits in order. Each position refers to the text after the previous edit.</param>
/// <param name="Session">The author's session, or null if the change came from another node.</param>
/// <param name="By">The nodes on which it was written.</param>
internal sealed record DocumentChange(DocumentRevision Revision, IReadOnlyList<TextSplice> Splices, string? Session, IReadOnlyList<string> By)
{
    /// <summary>The IDs of the inserted characters that no later splice deletes, in text order.</summary>
    internal IReadOnlyList<(Dot First, int Length)> Inserted { get; init; } = [];

    /// <summary>The size counted against the history limit: inserted UTF-16 units plus an overhead per splice.</summary>
    internal int Weight => Splices.Sum(splice => splice.Inserted.Length + 8);
}
