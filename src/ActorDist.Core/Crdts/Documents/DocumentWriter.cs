namespace ActorDist.Core.Crdts.Documents;

/// <summary>A user who has a document open.</summary>
/// <param name="Session">The unique ID of the browser page.</param>
/// <param name="Name">The user's display name.</param>
/// <param name="Node">The node that serves the page.</param>
/// <param name="Index">The cursor position, in UTF-16 units.</param>
internal sealed record DocumentWriter(string Session, string Name, string Node, int Index);
