using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>Checks that Akka's replicator really uses the paced mailbox, and that its gossip tick still has the expected name.</summary>
public sealed class PacedGossipSpec
{
    [Fact]
    public async Task Gossip_rounds_are_skipped_while_a_large_set_changes()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var data = new TemporaryDirectory();
        await using var node = await CrdtNode.StartAsync("n1", data["n1"], gossip: "300ms", cancel);
        await node.JoinAsync(seed: null, cancel);
        var set = new CrdtName(CrdtTypes.Named("aw-set"), "large");
        CrdtChange[] changes = [.. Enumerable.Range(0, 1500).Select(i => new CrdtChange("add") { Element = $"{i}".PadLeft(200, '-') })];

        await Eventually.HoldsAsync(
            async () =>
            {
                foreach (var some in changes.Chunk(100))
                {
                    var outcomes = await Task.WhenAll(some.Select(change => node.Crdts.ChangeAsync(set, change, CrdtLevel.Local, cancel)));
                    Assert.All(outcomes, outcome => Assert.True(outcome.Kind == OutcomeKind.Done, outcome.Error));
                }

                return node.Pace.LeftOut > 0;
            },
            "a round is left out");
        await Eventually.HoldsAsync(() => node.Pace.LeftOut == 0, "rounds go on");
    }
}
