using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Text;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>The type <c>text</c>. It decides when to freeze a text's history.</summary>
internal sealed class TextType() : StateType<ReplicatedText>(
    "text",
    "collaborative text; concurrent insertions do not interleave",
    ["edit"],
    Edit,
    states => JsonValue.Create(states[0].Value),
    (state, json) => new JsonObject { ["operations"] = json.Of(OperationsByNode(state)), ["waiting"] = state.Waiting.Count },
    OperationsByNode)
{
    // A history is frozen before it takes about a quarter of the size limit.
    private const int LimitPerRun = 32;
    private const int MaxRuns = 4096;

    /// <inheritdoc />
    public override IReplicatedData Change(IReplicatedData part, CrdtChange asked, ChangeContext context)
    {
        // A small deletion can add bytes, but it is the way out of a full text.
        if (string.IsNullOrEmpty(asked.Insert))
            return base.Change(part, asked, context with { MaxBytes = int.MaxValue });
        try
        {
            return base.Change(part, asked, context);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.TooLarge)
        {
            // In old data, the history alone may fill the text, so it counts for at most half of the limit.
            var half = context.MaxBytes / 2;
            var excess = Math.Min(((Replicated<ReplicatedText>)part).State.HistoryBytes - half, half);
            if (excess <= 0)
                throw;
            return base.Change(part, asked with { WasTooLarge = true }, context with { MaxBytes = context.MaxBytes + excess });
        }
    }

    private static ReplicatedText Edit(ReplicatedText state, Origin node, CrdtChange change, ChangeContext context)
    {
        var author = change.FirstId?.Origin ?? node;
        if (change.FirstId is { } id && id.Counter != state.Version[author] + 1)
            throw new CrdtRefusedException(CrdtRefusal.Conflict, "this node cannot use that id; use the next id of your stream's author");

        // The incarnation that issued the author may have applied this insertion between other neighbours, and told only a peer. A
        // history cannot hold both forms, but an overlay can.
        var mayExistElsewhere = NodeOrigin.IssuerOf(author) != node;
        var maxRuns = mayExistElsewhere || change.WasTooLarge ? 0 : Math.Min(MaxRuns, context.MaxBytes / LimitPerRun);
        return state.Edit(author, change.Index ?? 0, change.Delete ?? 0, change.Insert ?? "", maxRuns);
    }

    private static VectorClock OperationsByNode(ReplicatedText state) => VectorClock.Of([.. state.Version.Entries.ToArray().GroupBy(
        entry => NodeOrigin.IssuerOf(entry.Origin), (node, entries) => new Dot(node, (ulong)entries.Sum(entry => (long)entry.Counter)))]);
}
