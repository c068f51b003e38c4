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
    /// <summary>The remaining origins are for nodes, and for editors that other replicas admit concurrently.</summary>
    internal const int MaxEditors = TextDocument.MaxOrigins * 3 / 4;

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
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.TooLarge && context.MayFreezeText)
        {
            // The history may have filled the text before the upgrade, so it counts for at most half of the limit.
            var half = context.MaxBytes / 2;
            var excess = Math.Min(((Replicated<ReplicatedText>)part).State.HistoryBytes - half, half);
            if (excess <= 0)
                throw;
            return base.Change(part, asked with { WasTooLarge = true }, context with { MaxBytes = context.MaxBytes + excess });
        }
    }

    private static ReplicatedText Edit(ReplicatedText state, Origin node, CrdtChange change, ChangeContext context)
    {
        // The incarnation that issued the author may have applied this insertion between other neighbours, and told only a peer. A
        // history cannot hold both forms, but an overlay can.
        var author = change.FirstId?.Origin ?? node;
        var mayExistElsewhere = NodeOrigin.IssuerOf(author) != node;
        if ((mayExistElsewhere && !context.MayFreezeText) || (change.FirstId is { } id && id.Counter != state.Version[author] + 1))
            throw new CrdtRefusedException(CrdtRefusal.Conflict, "this node cannot use that id; use the next id of your stream's author");
        if (!context.MayFreezeText && change.FirstId is { Counter: 1 } && state.Known.Version.Count >= MaxEditors)
        {
            throw new CrdtRefusedException(
                CrdtRefusal.Conflict, $"the text has had {MaxEditors} editors, the limit until you run 'cluster finalize-upgrade'");
        }

        var maxRuns = mayExistElsewhere || change.WasTooLarge ? 0 : Math.Min(MaxRuns, context.MaxBytes / LimitPerRun);
        return state.Edit(author, change.Index ?? 0, change.Delete ?? 0, change.Insert ?? "", context.MayFreezeText ? maxRuns : null);
    }

    private static VectorClock OperationsByNode(ReplicatedText state) => VectorClock.Of([.. state.Version.Entries.ToArray().GroupBy(
        entry => NodeOrigin.IssuerOf(entry.Origin), (node, entries) => new Dot(node, (ulong)entries.Sum(entry => (long)entry.Counter)))]);
}
