using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Text;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>The type <c>text</c>. It decides which edits also compact the text.</summary>
internal sealed class TextType() : StateType<ReplicatedText>(
    "text",
    "collaborative text; concurrent insertions do not interleave",
    ["edit"],
    Edit,
    states => JsonValue.Create(states[0].Value),
    (state, json) => new JsonObject { ["operations"] = json.Of(OperationsByNode(state)), ["waiting"] = state.Waiting.Count },
    OperationsByNode)
{
    /// <inheritdoc />
    public override IReplicatedData Change(IReplicatedData part, CrdtChange asked, ChangeContext context)
    {
        try
        {
            return base.Change(part, asked, context);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.TooLarge && context.MayCompactText)
        {
            return base.Change(part, asked with { WasTooLarge = true }, context);
        }
    }

    /// <summary>Buffered edits do not count, because the writer can neither see nor delete them.</summary>
    protected override int CountedBytes(Replicated<ReplicatedText> part) =>
        part.State.Waiting.IsEmpty ? part.EncodedLength : CrdtEncoding.Encode(part.State.WithoutWaiting()).Length;

    private static ReplicatedText Edit(ReplicatedText state, Origin node, CrdtChange change, ChangeContext context)
    {
        // The incarnation that issued the author may have applied this insertion between other neighbours, and told only a peer. One
        // history cannot hold both forms, but a merge across a checkpoint goes by IDs alone.
        var author = change.FirstId?.Origin ?? node;
        var mayExistElsewhere = NodeOrigin.IssuerOf(author) != node;
        if ((mayExistElsewhere && !context.MayCompactText) || (change.FirstId is { } id && id.Counter != state.Version[author] + 1))
            throw new CrdtRefusedException(CrdtRefusal.Conflict, "this node cannot use that id; use the next id of your stream's author");

        // Either form can be the smaller one, so a second attempt takes the other.
        var delta = state.Edit(author, change.Index ?? 0, change.Delete ?? 0, change.Insert ?? "", out var isHistoryLong);
        return mayExistElsewhere || (context.MayCompactText && isHistoryLong != change.WasTooLarge) ? state.Merge(delta).Compact() : delta;
    }

    private static VectorClock OperationsByNode(ReplicatedText state) => VectorClock.Of([.. state.Version.Entries.ToArray().GroupBy(
        entry => NodeOrigin.IssuerOf(entry.Origin), (node, entries) => new Dot(node, (ulong)entries.Sum(entry => (long)entry.Counter)))]);
}
