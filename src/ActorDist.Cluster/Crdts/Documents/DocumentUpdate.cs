using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Crdts.Text;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>An edit that the replicator applies only if the text is still at the version that the writer saw.</summary>
internal sealed class DocumentUpdate(ReplicatedDataType type, DocumentEdit edit, ReplicatedText seen, ChangeContext context)
{
    private int _decided;

    /// <summary>The edited text, or the current text if the edit was stale. Null until the replicator runs the update.</summary>
    public Replicated<ReplicatedText>? State { get; private set; }

    /// <summary>Whether the text already had the edit. The replicator then only confirms that it is on disk.</summary>
    public bool IsRepeat { get; private set; }

    /// <summary>Applies the edit. Runs inside the replicator.</summary>
    /// <exception cref="StaleTextException">The text has changes that the writer has not seen.</exception>
    /// <exception cref="CrdtRefusedException">The edit is invalid, or the text would be too large.</exception>
    /// <exception cref="OperationCanceledException">The edit was cancelled.</exception>
    public IReplicatedData Apply(IReplicatedData? state)
    {
        var before = (Replicated<ReplicatedText>?)state ?? Replicated<ReplicatedText>.Empty;
        IsRepeat = edit.IsIn(before.State);
        if (IsRepeat)
            return State = before;
        if (before.State.Version != seen.Version || (before.State.IsFrozen && !before.State.Visible.HasSameIds(seen.Visible)))
        {
            State = before;
            throw new StaleTextException();
        }

        var change = new CrdtChange("edit") { Index = edit.Index, Delete = edit.Delete, Insert = edit.Insert, FirstId = edit.FirstId };
        State = (Replicated<ReplicatedText>)type.Change(before, change, context);
        return TryDecide() ? State : throw new OperationCanceledException("the edit timed out");
    }

    /// <summary>Keeps the replicator from applying the edit. Returns false if it already has.</summary>
    public bool TryCancel() => TryDecide();

    // The replicator and the document actor run on different threads, and the first one decides.
    private bool TryDecide() => Interlocked.Exchange(ref _decided, 1) == 0;

    /// <summary>The edit was based on an old version of the text.</summary>
    internal sealed class StaleTextException() : Exception("the text has changed");
}
