using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Text;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts.Documents;

public sealed class MissedEditsTests
{
    [Fact]
    public void Should_rebuild_the_edits_after_every_version_from_the_stored_text()
    {
        for (var seed = 0; seed < 30; seed++)
        {
            var (stored, history) = Simulate(new Random(seed));
            foreach (var (token, before, edit) in history)
            {
                var missed = MissedEdits.Since(DocumentVersion.Parse(token), stored.Known)!;

                Assert.Equal(stored.Value, missed.Splices.Aggregate(
                    before, (text, splice) => text.Remove(splice.Index, splice.Deleted).Insert(splice.Index, splice.Inserted)));
                Assert.Equal(edit.Deleted == 0, missed.FirstIsLocal);
                if (!missed.FirstIsLocal)
                    continue;
                Assert.Equal(edit.Index, missed.Splices[0].Index);
                Assert.All(edit.Inserted, (unit, i) =>
                    Assert.True(missed.Splices[0].Inserted[i] is var kept && (kept == unit || kept == ' ')));
            }

            Assert.Null(MissedEdits.Since(new DocumentVersion(default, stored.Known.Version.Increment(default)), stored.Known));
        }
    }

    private static (ReplicatedText Stored, List<(string Token, string Before, TextSplice Edit)> History) Simulate(Random random)
    {
        ReplicatedText[] nodes = [ReplicatedText.Empty, ReplicatedText.Empty, ReplicatedText.Empty];
        List<(string, string, TextSplice)> history = [];
        for (var step = 0; step < 60; step++)
        {
            var node = random.Next(nodes.Length);
            var (origin, state) = (new Origin(default, (ulong)node + 1), nodes[node].Merge(nodes[random.Next(nodes.Length)]));
            var index = random.Next(state.Value.Length + 1);
            var delete = Math.Min(random.Next(3), state.Value.Length - index);
            var insert = delete > 0 ? "" : new string((char)('A' + step), step == 55 ? 500 : random.Next(1, 5));
            history.Add((new DocumentVersion(origin, state.Known.Version).ToToken()!, state.Value, new TextSplice(index, delete, insert)));
            nodes[node] = state.Merge(state.Edit(origin, index, delete, insert));
        }

        return (CrdtEncoding.Decode<ReplicatedText>(CrdtEncoding.Encode(nodes.Aggregate((all, next) => all.Merge(next)))), history);
    }
}
