using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Core.Tests.Crdts.Documents;

/// <summary>A node with one replica of a text, and the document that its writers see.</summary>
internal sealed class TestNode(int number)
{
    private readonly Origin _origin = new(new ReplicaId(0, (ulong)number + 1), 1);
    private readonly Dictionary<DocumentRevision, string> _texts = [];

    public SharedDocument Document { get; } = new((ulong)number + 1);

    public ReplicatedText State { get; private set; } = ReplicatedText.Empty;

    public List<TestWriter> Writers { get; } = [];

    /// <summary>The text of a revision.</summary>
    public string TextOf(DocumentRevision revision) => revision.Number == 0 ? "" : _texts[revision];

    /// <summary>Applies an edit only if it is based on the current revision.</summary>
    public bool Accept(DocumentRevision seen, TextSplice edit, string session)
    {
        if (seen != Document.Revision)
            return false;
        State = State.Merge(State.Edit(_origin, edit.Index, edit.Deleted, edit.Inserted));
        Take(session);
        return true;
    }

    public void Merge(TestNode other)
    {
        State = State.Merge(other.State);
        Take(session: null);
    }

    private void Take(string? session)
    {
        if (Document.Take(State.Known, session, []) is not { } change)
            return;
        _texts.Add(change.Revision, Document.Text);
        foreach (var writer in Writers)
            writer.OnItsWay.Enqueue(change);
    }
}
