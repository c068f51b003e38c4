using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>The names that a node knows, beside its replicator.</summary>
public sealed class CrdtCatalogueSpec
{
    [Fact]
    public async Task A_look_forgets_what_was_gone_before_it_and_not_what_came_while_it_waited()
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
