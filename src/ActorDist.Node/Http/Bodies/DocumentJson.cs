using System.Text.Json.Serialization;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the document routes.</summary>
internal static class DocumentJson
{
    /// <summary>The body of POST /v1/documents/{name}/edits. Positions and lengths are in UTF-16 code units.</summary>
    /// <param name="Revision">The revision that the edit is based on.</param>
    /// <param name="Index">The position of the edit.</param>
    /// <param name="Delete">The length to delete.</param>
    /// <param name="Insert">The text to insert.</param>
    /// <param name="Session">The editor session's ID.</param>
    /// <param name="Cursor">The cursor position after the edit.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record EditBody(string Revision, int Index, int Delete, string Insert, string Session, int? Cursor = null)
    {
        /// <summary>
        /// Makes an insertion safe to resend, even after a restart: <c>author:number</c> of its first character. An author's UTF-16 units
        /// are numbered from 1, without gaps. An empty insertion with an ID only confirms that the text is stored.
        /// </summary>
        public string? Id { get; init; }
    }

    /// <summary>The body of POST /v1/documents/{name}/cursors.</summary>
    /// <param name="Session">The editor session's ID.</param>
    /// <param name="Name">The user's display name.</param>
    /// <param name="Index">The cursor position in UTF-16 code units.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record CursorBody(string Session, string Name, int Index);

    /// <summary>An edit's outcome (<c>accepted</c>, <c>stale</c>, <c>failed</c> or <c>unknown</c>) and the resulting revision.</summary>
    public sealed record EditedBody(string Outcome, string Revision, string? Error);

    /// <summary>A stream event with the whole text.</summary>
    public sealed record TextBody(string Revision, string Text)
    {
        /// <summary>The permanent IDs of the characters, in runs of the form <c>author:number:length</c>.</summary>
        public IReadOnlyList<string>? Ids { get; init; }

        /// <summary>A new author for the IDs of this client's insertions.</summary>
        public string? Author { get; init; }
    }

    /// <summary>A stream event with a text change and its origin: a session on this node, or other nodes.</summary>
    public sealed record TextChangeBody(string Revision, IReadOnlyList<SpliceBody> Splices, IReadOnlyList<string> By, string? Session)
    {
        /// <summary>The runs of IDs of the inserted characters that no later splice deletes, in text order.</summary>
        public IReadOnlyList<string>? Ids { get; init; }

        /// <summary>Converts a change to its JSON body.</summary>
        public static TextChangeBody Of(DocumentChange change)
        {
            ArgumentNullException.ThrowIfNull(change);
            return new TextChangeBody(change.Revision.ToString(), [.. change.Splices.Select(SpliceBody.Of)], change.By, change.Session);
        }
    }

    /// <summary>Replaces a range of the text.</summary>
    public sealed record SpliceBody(int Index, int Delete, string Insert)
    {
        /// <summary>Converts a splice to its JSON body.</summary>
        public static SpliceBody Of(TextSplice splice) => new(splice.Index, splice.Deleted, splice.Inserted);
    }

    /// <summary>A stream event that lists the users who have the document open.</summary>
    public sealed record PresentBody(IReadOnlyList<DocumentWriter> Present);

    /// <summary>A stream event that reports the document's deletion.</summary>
    public sealed record DeletedBody(bool Deleted);
}
