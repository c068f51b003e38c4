using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>An edit of a document. Positions and lengths are in UTF-16 code units.</summary>
/// <param name="Revision">The revision that the edit is based on.</param>
/// <param name="Index">The position of the edit.</param>
/// <param name="Delete">The length to delete.</param>
/// <param name="Insert">The text to insert.</param>
/// <param name="Session">The editing session.</param>
/// <param name="Cursor">The new cursor position, or null if it has not moved.</param>
internal sealed record DocumentEdit(DocumentRevision Revision, int Index, int Delete, string Insert, string Session, int? Cursor)
{
    /// <summary>The replicas that must store the edit before it is accepted.</summary>
    public CrdtLevel Level { get; init; } = CrdtLevel.Majority;

    /// <summary>The ID of the first inserted character. An insertion with an ID applies once, even if it is resent.</summary>
    internal Dot? FirstId { get; init; }

    internal bool IsIn(ReplicatedText text) => FirstId is { } id && text.Has(new TextSpan(id, Insert.AsMemory()));
}
