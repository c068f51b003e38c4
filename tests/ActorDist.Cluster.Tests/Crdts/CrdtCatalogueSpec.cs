using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>The catalogue of CRDT names that a node keeps beside its replicator.</summary>
public sealed class CrdtCatalogueSpec
{
    [Fact]
    public async Task A_refresh_drops_missing_names_but_keeps_those_added_while_it_ran()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var data = new TemporaryDirectory();
        await using var node = await CrdtNode.StartAsync("n1", data["n1"], gossip: "300ms", cancel);
        var type = CrdtTypes.Named("pncounter");

        node.Catalogue.Add(new CrdtName(type, "gone"));
        var look = node.Catalogue.LookAsync(cancel);
        node.Catalogue.Add(new CrdtName(type, "come"));
        await look;

        Assert.Equal([type], await node.Catalogue.TypesOfAsync("come", isMade: false, cancel));
        Assert.Empty(await node.Catalogue.TypesOfAsync("gone", isMade: false, cancel));
    }
}
