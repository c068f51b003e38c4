using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;
using Akka.Actor;
using Akka.Cluster;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts.Documents;

/// <summary>The update function that applies a document edit inside the replicator.</summary>
public sealed class DocumentUpdateSpec
{
    private static readonly UniqueAddress Self = new(Address.Parse("akka.tcp://crdts@127.0.0.1:1"), 7);
    private static readonly ChangeContext Context = new(Self, () => default(HybridTimestamp), _ => null, 1024);
    private static readonly Replicated<ReplicatedText> Text = Replicated<ReplicatedText>.Empty.Change(Self, (state, origin) => state.Edit(origin, 0, 0, "ab"));

    [Fact]
    public void An_edit_applies_if_the_text_is_unchanged()
    {
        var update = Update(Text.State);
        var edited = Assert.IsType<Replicated<ReplicatedText>>(update.Apply(Text));
        Assert.Equal("axb", edited.State.Value);
        Assert.Same(edited, update.State);
    }

    [Fact]
    public void A_stale_edit_is_rejected_and_exposes_the_current_text()
    {
        var update = Update(ReplicatedText.Empty);
        Assert.Throws<DocumentUpdate.StaleTextException>(() => update.Apply(Text));
        Assert.Same(Text, update.State);
    }

    [Fact]
    public void An_edit_is_stale_if_a_delayed_delta_has_changed_the_text()
    {
        var freezing = new CrdtChange("edit") { Insert = "<", WasTooLarge = true };
        var late = ((Replicated<ReplicatedText>)new TextType().Change(Text, freezing, Context)).State;
        var seen = Text.State.Merge(Text.State.Merge(late).Edit(NodeOrigin.Of(Self), 3, 0, ">"));
        Assert.Throws<DocumentUpdate.StaleTextException>(() => Update(seen).Apply(new Replicated<ReplicatedText>(seen.Merge(late), [])));
    }

    private static DocumentUpdate Update(ReplicatedText seen) => new(
        (ReplicatedDataType)CrdtTypes.Named("text"), new DocumentEdit(new DocumentRevision(1, 1), 1, 0, "x", "ada", Cursor: null), seen, Context);
}
